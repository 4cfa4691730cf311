// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/stagelist.h"

#include "gui/actions/actiontext.h"
#include "gui/base/theme.h"
#include "gui/base/words.h"

#include <QPainter>
#include <QStyledItemDelegate>

#include <algorithm>

namespace Gui
{
namespace
{
constexpr int stageRowHeight = 46; // px; thirteen rows fit on a laptop
constexpr int stageSignSize = 16;
constexpr int stageLineHeight = 18;

class StageDelegate : public QStyledItemDelegate
{
public:
    StageDelegate(const Theme &theme, QObject *parent) : QStyledItemDelegate(parent), m_theme(theme)
    {
    }

    QSize sizeHint(const QStyleOptionViewItem &, const QModelIndex &) const override
    {
        return {0, m_theme.scaled(stageRowHeight)};
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override
    {
        const Tokens &colors = m_theme.colors();
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        if (option.state & QStyle::State_Selected) {
            painter->setPen(Qt::NoPen);
            painter->setBrush(colors.linkFill);
            painter->drawRoundedRect(option.rect, 6, 6);
        }
        const QRect room = option.rect.adjusted(8, 5, -4, -5);
        index.data(Qt::DecorationRole)
            .value<QIcon>()
            .paint(painter, room.left(), room.top() + 1, stageSignSize, stageSignSize);
        QRect line = room.adjusted(stageSignSize + 8, 0, 0, -m_theme.scaled(stageLineHeight));
        const auto draw = [&](const QString &text, const QFont &font, const QColor &color) {
            painter->setFont(font);
            painter->setPen(color);
            painter->drawText(line, Qt::AlignVCenter,
                              QFontMetrics(font).elidedText(text, Qt::ElideRight, line.width()));
            line.translate(0, m_theme.scaled(stageLineHeight));
        };
        const QString text = index.data().toString();
        draw(text.section(u'\n', 0, 0), m_theme.font(TextSize::Body, true), colors.text);
        draw(text.section(u'\n', 1), m_theme.font(TextSize::Small), colors.muted);
        painter->restore();
    }

private:
    const Theme &m_theme;
};
} // namespace

StageList::StageList(const Theme &theme)
{
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setItemDelegate(new StageDelegate(theme, this));
}

void StageList::setCount(qsizetype stages)
{
    const QSignalBlocker blocker(this);
    while (count() > stages)
        delete item(count() - 1);
    while (count() < stages)
        addItem(new QListWidgetItem);
    setCurrentRow(std::max(0, currentRow()));
}

void StageList::showStages(const QList<StageRow> &stages)
{
    for (int row = 0; row < count(); ++row) {
        const StageRow &stage = stages[row];
        item(row)->setText(stage.title + u'\n' + stage.detail);
        item(row)->setIcon(stage.icon);
        item(row)->setToolTip(ActionText::plainToolTip(stage.detail));
        item(row)->setData(Qt::AccessibleTextRole,
                           Words::joined({stage.title, stage.state, stage.detail}));
    }
}
} // namespace Gui
