// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/failover/matrixview.h"

#include "gui/base/pill.h"
#include "gui/base/quietstyle.h"
#include "gui/base/theme.h"
#include "gui/failover/matrixmodel.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QPainter>
#include <QStyledItemDelegate>

#include <algorithm>

namespace Gui
{
namespace
{
constexpr int matrixRowHeight = 24;
constexpr int visibleFailures = 12;
constexpr int matrixPadding = 8;
constexpr int matrixIconSize = 14;
constexpr int matrixTextIndent = matrixPadding + matrixIconSize + 6;
constexpr int cellGap = 3;
constexpr int widestFailure = 420; // without its badge

void paintRowBackground(QPainter &painter, const Tokens &colors, const QRect &rect, bool selected)
{
    painter.fillRect(rect, selected ? colors.linkFill : colors.panel);
}

void paintIconAndText(QPainter &painter, const Tokens &colors, const QRect &rect, Tone tone,
                      const QString &text)
{
    const QRect textRect = rect.adjusted(matrixTextIndent, 0, 0, 0);
    painter.drawText(textRect, Qt::AlignLeft | Qt::AlignVCenter,
                     painter.fontMetrics().elidedText(text, Qt::ElideRight, textRect.width()));
    const qreal ratio = painter.device()->devicePixelRatio();
    painter.drawPixmap(rect.left() + matrixPadding,
                       rect.top() + (rect.height() - matrixIconSize) / 2,
                       tonePixmap(colors, tone, matrixIconSize, ratio));
}

class ImpactDelegate : public QStyledItemDelegate
{
public:
    ImpactDelegate(const Theme &theme, QObject *parent)
        : QStyledItemDelegate(parent), m_theme(theme)
    {
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override
    {
        const Tokens &colors = m_theme.colors();
        paintRowBackground(*painter, colors, option.rect,
                           option.state.testFlag(QStyle::State_Selected));
        const QString text = index.data().toString();
        if (text.isEmpty())
            return;
        const auto tone = Tone(index.data(MatrixModel::MatrixToneRole).toInt());
        const QRect cell = option.rect.adjusted(cellGap, 2, -cellGap, -2);
        const bool focused
            = option.state.testFlag(QStyle::State_HasFocus) && hasKeyboardFocus(option.widget);
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        painter->setPen(focused ? QPen(colors.focus) : QPen(Qt::NoPen));
        painter->setBrush(toneFill(colors, tone));
        painter->drawRoundedRect(cell, 4, 4);
        painter->setFont(m_theme.font(TextSize::Small, tone != Tone::Neutral));
        painter->setPen(toneColor(colors, tone));
        paintIconAndText(*painter, colors, cell, tone, text);
        painter->restore();
    }

private:
    const Theme &m_theme;
};

class FailureHeader : public QHeaderView
{
public:
    FailureHeader(const Theme &theme, QWidget *parent)
        : QHeaderView(Qt::Vertical, parent), m_theme(theme)
    {
        setSectionsClickable(true);
        setSectionResizeMode(Fixed);
        setDefaultSectionSize(theme.scaled(matrixRowHeight));
    }

protected:
    void paintSection(QPainter *painter, const QRect &rect, int row) const override
    {
        const Tokens &colors = m_theme.colors();
        const auto tone = Tone(value(row, MatrixModel::MatrixToneRole).toInt());
        paintRowBackground(*painter, colors, rect, selectionModel()->isRowSelected(row));
        QRect titleRect = rect;
        if (const QString badge = value(row, MatrixModel::BadgeRole).toString(); !badge.isEmpty()) {
            QRect pill(QPoint(), pillSize(m_theme, badge));
            pill.moveCenter(rect.center());
            pill.moveRight(rect.right() - matrixPadding);
            paintPill(*painter, m_theme, pill, badge,
                      Tone(value(row, MatrixModel::BadgeToneRole).toInt()));
            titleRect.setRight(pill.left());
        }
        painter->setFont(m_theme.font(TextSize::Body));
        painter->setPen(colors.text);
        paintIconAndText(*painter, colors, titleRect, tone, value(row, Qt::DisplayRole).toString());
    }

    QSize sectionSizeFromContents(int row) const override
    {
        const QFontMetrics metrics(m_theme.font(TextSize::Body));
        int width = matrixTextIndent + 2 * matrixPadding
            + metrics.horizontalAdvance(value(row, Qt::DisplayRole).toString());
        width = std::min(width, m_theme.scaled(widestFailure));
        if (const QString badge = value(row, MatrixModel::BadgeRole).toString(); !badge.isEmpty())
            width += pillSize(m_theme, badge).width();
        return {width, defaultSectionSize()};
    }

private:
    QVariant value(int row, int role) const { return model()->headerData(row, Qt::Vertical, role); }

    const Theme &m_theme;
};
} // namespace

MatrixView::MatrixView(const Theme &theme, MatrixModel &model, QWidget *parent)
    : QTableView(parent), m_theme(theme)
{
    setVerticalHeader(new FailureHeader(theme, this));
    setItemDelegate(new ImpactDelegate(theme, this));
    setModel(&model);
    setSelectionBehavior(SelectRows);
    setSelectionMode(SingleSelection);
    setShowGrid(false);
    setTabKeyNavigation(false);
    setCornerButtonEnabled(false);
    setStyleSheet(
        QStringLiteral("QTableCornerButton::section { background: none; border: none; }"));
    setHorizontalScrollMode(ScrollPerPixel);
    QHeaderView *guests = horizontalHeader();
    guests->setSectionResizeMode(QHeaderView::Stretch);
    guests->setSectionsClickable(true);
    guests->setSortIndicator(-1, Qt::AscendingOrder);
    guests->setSortIndicatorShown(true);
    guests->setSortIndicatorClearable(true);
    guests->setHighlightSections(false);
    guests->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    guests->setTextElideMode(Qt::ElideRight);
    connect(&model, &MatrixModel::modelReset, this, &MatrixView::fitColumns);
    connect(&model, &MatrixModel::dataChanged, this, &MatrixView::fitColumns);
    connect(selectionModel(), &QItemSelectionModel::selectionChanged, this,
            [this] { verticalHeader()->viewport()->update(); });
}

QSize MatrixView::sizeHint() const
{
    const int frame = horizontalHeader()->sizeHint().height() + 2 * frameWidth();
    return {QTableView::sizeHint().width(),
            frame + visibleFailures * m_theme.scaled(matrixRowHeight)};
}

int MatrixView::selectedRow() const
{
    return currentIndex().row();
}

// Columns share the width, and scroll rather than clip their text.
void MatrixView::fitColumns()
{
    int widest = 0;
    for (int row = 0; row < model()->rowCount(); ++row) {
        for (int column = 0; column < model()->columnCount(); ++column) {
            const QModelIndex cell = model()->index(row, column);
            const auto tone = Tone(cell.data(MatrixModel::MatrixToneRole).toInt());
            const QFontMetrics metrics(m_theme.font(TextSize::Small, tone != Tone::Neutral));
            widest = std::max(widest, metrics.horizontalAdvance(cell.data().toString()));
        }
    }
    horizontalHeader()->setMinimumSectionSize(widest + matrixTextIndent + 3 * cellGap);
    updateGeometries();
    updateGeometry(); // the header has no height until it has a column
}

QString MatrixView::asText() const
{
    QString text;
    for (int column = 0; column < model()->columnCount(); ++column)
        text += u'\t' + model()->headerData(column, Qt::Horizontal).toString();
    for (int row = 0; row < model()->rowCount(); ++row) {
        text += u'\n' + model()->headerData(row, Qt::Vertical).toString();
        for (int column = 0; column < model()->columnCount(); ++column)
            text += u'\t' + model()->index(row, column).data().toString();
    }
    return text;
}

void MatrixView::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Copy))
        QGuiApplication::clipboard()->setText(asText());
    else
        QTableView::keyPressEvent(event);
}
} // namespace Gui
