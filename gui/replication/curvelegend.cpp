// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/curvelegend.h"

#include "gui/base/quietstyle.h"
#include "gui/base/tabular.h"
#include "gui/replication/curveplot.h"

#include <QKeyEvent>
#include <QPainter>
#include <QStyledItemDelegate>

namespace Gui
{
namespace
{
constexpr int oneLine = 24;
constexpr int twoLines = 40;
constexpr int sample = 28; // px: the line sample before the name
constexpr int margin = 8;

// Paints a line sample, the name and the value, with the range below.
class EntryDelegate : public QStyledItemDelegate
{
public:
    EntryDelegate(const Theme &theme, CurveLegend &legend)
        : QStyledItemDelegate(&legend), m_theme(theme), m_legend(legend)
    {
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override
    {
        const CurveLegend::Entry &entry = m_legend.entries()[index.row()];
        const Tokens &colors = m_theme.colors();
        const QRectF rect(option.rect);
        const QRectF line(rect.left() + margin, rect.top(), rect.width() - 2 * margin,
                          m_theme.scaled(oneLine));
        const double middle = line.center().y();
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        painter->setPen(QPen(entry.shown ? entry.curveStyle.color : colors.border, 2,
                             entry.curveStyle.style, Qt::FlatCap));
        painter->drawLine(QLineF(line.left(), middle, line.left() + sample, middle));
        painter->setFont(m_theme.font(TextSize::Small));
        const QString value = !entry.shown ? QString()
            : entry.value.isEmpty()        ? QStringLiteral("–")
                                           : entry.value;
        const qreal width = tabularWidth(painter->font(), value);
        painter->setPen(entry.shown ? colors.text : colors.muted);
        drawTabular(*painter, line.adjusted(sample + margin, 0, -width - margin, 0),
                    Qt::AlignLeft | Qt::AlignVCenter, entry.curveStyle.name);
        drawTabular(*painter, line, Qt::AlignRight | Qt::AlignVCenter, value);
        painter->setPen(colors.muted);
        if (entry.shown)
            drawTabular(*painter, line.translated(0, m_theme.scaled(twoLines - oneLine)),
                        Qt::AlignRight | Qt::AlignVCenter, entry.range);
        if (option.state & QStyle::State_HasFocus && hasKeyboardFocus(option.widget)) {
            painter->setPen(colors.focus);
            painter->drawRoundedRect(rect.adjusted(0.5, 0.5, -0.5, -0.5), 4, 4);
        }
        painter->restore();
    }

private:
    const Theme &m_theme;
    CurveLegend &m_legend;
};
} // namespace

CurveLegend::CurveLegend(const Theme &theme, QWidget *parent) : QListWidget(parent), m_theme(theme)
{
    setItemDelegate(new EntryDelegate(theme, *this));
    setSelectionMode(NoSelection);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollMode(ScrollPerPixel);
    setFixedWidth(sizeHint().width());
    connect(this, &QListWidget::itemClicked, this,
            [this](const QListWidgetItem *item) { emit toggled(row(item)); });
}

void CurveLegend::showValuesOf(const CurvePlot &plot)
{
    const CurveUnit unit = unitOf(plot.group());
    const double at = plot.crosshair().value_or(plot.span().to);
    QList<Entry> entries;
    for (const PlottedCurve &plotted : plot.curves()) {
        Entry entry{plotted.curveStyle, {}, {}, plotted.shown};
        if (const auto point = plot.pointAt(plotted.curve, at)) {
            entry.value = formatGraphValue(unit, double(point->mean));
            if (point->minimum < point->maximum)
                entry.range = tr("%1 to %2")
                                  .arg(formatGraphValue(unit, double(point->minimum)),
                                       formatGraphValue(unit, double(point->maximum)));
        }
        entries << entry;
    }
    setEntries(entries);
}

void CurveLegend::setEntries(const QList<Entry> &entries)
{
    if (entries == m_entries)
        return;
    m_entries = entries;
    while (count() > entries.size())
        delete takeItem(count() - 1);
    while (count() < entries.size())
        addItem(QString());
    for (int i = 0; i < count(); ++i) {
        const Entry &entry = entries[i];
        item(i)->setSizeHint({0, m_theme.scaled(entry.range.isEmpty() ? oneLine : twoLines)});
        item(i)->setToolTip(entry.curveStyle.name);
        item(i)->setData(Qt::AccessibleTextRole,
                         tr("%1: %2").arg(entry.curveStyle.name,
                                          entry.value.isEmpty() ? tr("unknown") : entry.value));
    }
    viewport()->update();
}

void CurveLegend::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Space && currentRow() >= 0)
        emit toggled(currentRow());
    else
        QListWidget::keyPressEvent(event);
}
} // namespace Gui
