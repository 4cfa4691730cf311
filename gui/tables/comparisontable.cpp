// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/tables/comparisontable.h"

#include "gui/base/quietstyle.h"
#include "gui/tables/nodecomparison.h"

#include <QClipboard>
#include <QContextMenuEvent>
#include <QGuiApplication>
#include <QHeaderView>
#include <QPainter>
#include <QStyledItemDelegate>

#include <algorithm>

namespace Gui
{
class ComparisonModel : public RowModel
{
public:
    using RowModel::RowModel;

    void showRows(const QStringList &nodes, const QList<Row> &rows)
    {
        if (nodes != m_nodes) {
            setRows({});
            beginResetModel();
            m_nodes = nodes;
            endResetModel();
        }
        setRows(rows);
    }
    QString nodeAt(int column) const { return m_nodes.value(column - 1); }

    QVariant headerData(int section, Qt::Orientation orientation, int role) const override
    {
        if (orientation == Qt::Vertical && role == Qt::DisplayRole) // for screen readers
            return rows().value(section).cells.value(0).text;
        return RowModel::headerData(section, orientation, role);
    }

protected:
    QStringList headings() const override { return QStringList{QString()} + m_nodes; }

private:
    QStringList m_nodes;
};

namespace
{
constexpr int comparedMargin = 8;
constexpr int comparedSignWidth = 22;
constexpr int comparedPadding = 5; // above and below the text
constexpr int sectionGap = 6;
constexpr int gaugeTextWidth = 96;
constexpr int comparedTextFlags = int(Qt::AlignLeft | Qt::AlignVCenter) | Qt::TextWordWrap;

class ComparisonDelegate : public QStyledItemDelegate
{
public:
    ComparisonDelegate(const Theme &theme, const RowModel &model, QTableView &table)
        : QStyledItemDelegate(&table), m_theme(theme), m_model(model), m_table(table)
    {
    }

    QSize sizeHint(const QStyleOptionViewItem &, const QModelIndex &index) const override
    {
        const Row &row = m_model.rows().at(index.row());
        const Cell &cell = row.cells.at(index.column());
        const int width = m_table.columnWidth(index.column());
        const QRect text
            = QFontMetrics(fontOf(row))
                  .boundingRect(textRect({0, 0, width, 0}, cell), comparedTextFlags, cell.text);
        return {width, text.height() + 2 * comparedPadding + (isSection(row) ? sectionGap : 0)};
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override
    {
        const Tokens &colors = m_theme.colors();
        const Row &row = m_model.rows().at(index.row());
        const Cell &cell = row.cells.at(index.column());
        const QRect &rect = option.rect;
        painter->save();
        painter->setClipRect(rect);
        if (option.state.testFlag(QStyle::State_HasFocus) && hasKeyboardFocus(option.widget))
            painter->fillRect(rect, colors.linkFill);
        painter->setPen(isSection(row) ? colors.border : colors.sunken);
        painter->drawLine(rect.bottomLeft(), rect.bottomRight());
        if (cell.sign)
            paintToneIcon(*painter, colors, cell.tone,
                          QRect(rect.left() + comparedMargin, rect.center().y() - 7, 16, 16));
        painter->setFont(fontOf(row));
        painter->setPen(textColor(row, index.column()));
        const QRect text = textRect(rect, cell).adjusted(0, isSection(row) ? sectionGap : 0, 0, 0);
        if (row.key.startsWith(ComparedKey::gaugePrefix) && cell.order.isValid())
            paintGauge(*painter, text, cell);
        else if (cell.text.isEmpty() && !isSection(row))
            painter->drawText(text, comparedTextFlags, QStringLiteral("–"));
        else
            painter->drawText(text, comparedTextFlags, cell.text);
        painter->restore();
    }

private:
    static bool isSection(const Row &row) { return row.key.startsWith(ComparedKey::sectionPrefix); }
    static QRect textRect(const QRect &rect, const Cell &cell)
    {
        return rect.adjusted(comparedMargin + (cell.sign ? comparedSignWidth : 0), 0,
                             -comparedMargin, 0);
    }
    const QFont &fontOf(const Row &row) const
    {
        return isSection(row) ? m_theme.font(TextSize::Small, true) : m_theme.font(TextSize::Body);
    }
    QColor textColor(const Row &row, int column) const
    {
        const Tokens &colors = m_theme.colors();
        if (column == 0 || row.cells.at(column).text.isEmpty())
            return colors.muted;
        const bool isLink = row.key == ComparedKey::log || row.key == ComparedKey::sensors;
        return isLink ? colors.link : colors.text;
    }
    void paintGauge(QPainter &painter, const QRect &rect, const Cell &cell) const
    {
        painter.drawText(rect, Qt::AlignRight | Qt::AlignVCenter, cell.text);
        QRectF bar(rect.left(), rect.center().y() - 2,
                   std::max(0, rect.width() - m_theme.scaled(gaugeTextWidth)), 6);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(Qt::NoPen);
        painter.setBrush(m_theme.colors().sunken);
        painter.drawRoundedRect(bar, 3, 3);
        bar.setWidth(bar.width() * cell.order.toDouble());
        painter.setBrush(m_theme.colors().link);
        painter.drawRoundedRect(bar, 3, 3);
    }

    const Theme &m_theme;
    const RowModel &m_model;
    const QTableView &m_table;
};
} // namespace

ComparisonTable::ComparisonTable(const Theme &theme, QWidget *parent)
    : QTableView(parent), m_theme(theme), m_model(new ComparisonModel(this))
{
    setModel(m_model);
    setItemDelegate(new ComparisonDelegate(theme, *m_model, *this));
    setSelectionMode(NoSelection);
    setShowGrid(false);
    setFrameShape(NoFrame);
    setTabKeyNavigation(false);
    setVerticalScrollMode(ScrollPerPixel);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    horizontalHeader()->hide();
    horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
    verticalHeader()->hide();
    connect(horizontalHeader(), &QHeaderView::sectionResized, this,
            &QTableView::resizeRowsToContents,
            Qt::QueuedConnection); // after all columns have their width
    connect(this, &QTableView::clicked, this, &ComparisonTable::choose);
}

void ComparisonTable::show(const QStringList &nodes, const QList<Row> &rows)
{
    if (rows == m_model->rows() && m_model->nodeAt(1) == nodes.value(0))
        return;
    m_model->showRows(nodes, rows);
    horizontalHeader()->setSectionResizeMode(0, QHeaderView::Fixed);
    setColumnWidth(0, m_theme.scaled(titleWidth));
    resizeRowsToContents();
}

QString ComparisonTable::asText() const
{
    QStringList headings;
    for (int column = 0; column < m_model->columnCount(); ++column)
        headings << m_model->nodeAt(column);
    QStringList lines{headings.join(u'\t')};
    for (const Row &row : m_model->rows()) {
        QStringList fields;
        for (const Cell &cell : row.cells)
            fields << QString(cell.text).replace(u'\n', QStringLiteral(" · ")).replace(u'\t', u' ');
        lines << fields.join(u'\t');
    }
    return lines.join(u'\n');
}

void ComparisonTable::choose(const QModelIndex &cell)
{
    if (cell.column() > 0)
        emit cellChosen(m_model->rows().value(cell.row()).key, m_model->nodeAt(cell.column()));
}

void ComparisonTable::keyPressEvent(QKeyEvent *event)
{
    const int key = event->key();
    if (event->matches(QKeySequence::Copy))
        QGuiApplication::clipboard()->setText(asText());
    else if (key == Qt::Key_Return || key == Qt::Key_Enter || key == Qt::Key_Space)
        choose(currentIndex());
    else
        QTableView::keyPressEvent(event);
}

void ComparisonTable::contextMenuEvent(QContextMenuEvent *event)
{
    const bool keyboard = event->reason() == QContextMenuEvent::Keyboard;
    const QPoint place = keyboard ? visualRect(currentIndex()).center() : event->pos();
    if (const int column = columnAt(place.x()); column > 0)
        emit contextMenuRequested(m_model->nodeAt(column), viewport()->mapToGlobal(place));
}
} // namespace Gui
