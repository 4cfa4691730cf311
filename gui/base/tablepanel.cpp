// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/tablepanel.h"

#include "gui/base/columnwidths.h"
#include "gui/base/rowdelegate.h"
#include "gui/base/rowfilter.h"

#include <QClipboard>
#include <QContextMenuEvent>
#include <QGuiApplication>
#include <QHeaderView>
#include <QPainter>

#include <algorithm>
#include <vector>

namespace Gui
{
using namespace Qt::StringLiterals;

namespace
{
constexpr int tableRowHeight = 28;
constexpr size_t measuredCells = 8; // of each column; measuring them all takes several frames
constexpr int emptyTextWidth = 560;

std::vector<int> rowsWithLongestText(const QList<Row> &rows, int column)
{
    std::vector<std::pair<qsizetype, int>> lengths;
    lengths.reserve(size_t(rows.size()));
    for (int row = 0; row < rows.size(); ++row) {
        const Cell &cell = rows[row].cells[column];
        const qsizetype firstLine = QStringView(cell.text).left(cell.text.indexOf(u'\n')).size();
        constexpr int signLetters = 3;
        lengths.emplace_back(firstLine + (cell.sign ? signLetters : 0), row);
    }
    const auto end = lengths.begin() + qsizetype(std::min(measuredCells, lengths.size()));
    std::partial_sort(lengths.begin(), end, lengths.end(), std::greater<>());
    std::vector<int> longest;
    for (auto lengthIt = lengths.begin(); lengthIt != end; ++lengthIt)
        longest.push_back(lengthIt->second);
    return longest;
}
} // namespace

TablePanel::TablePanel(const Theme &theme, RowModel &model, Selection &selection, QWidget *parent)
    : QTableView(parent), m_theme(theme), m_rows(model), m_selection(selection),
      m_sorted(new RowFilter(model, this))
{
    setModel(m_sorted);
    setItemDelegate(new RowDelegate(theme, this));
    setSelectionBehavior(SelectRows);
    setSelectionMode(SingleSelection);
    setShowGrid(false);
    setFrameShape(NoFrame);
    setWordWrap(false);
    setTabKeyNavigation(false);
    setSortingEnabled(true);
    horizontalHeader()->setSortIndicator(-1, Qt::AscendingOrder);
    horizontalHeader()->setSortIndicatorClearable(true);
    horizontalHeader()->setHighlightSections(false);
    verticalHeader()->hide();
    verticalHeader()->setDefaultSectionSize(theme.scaled(tableRowHeight));
    connect(&selection, &Selection::changed, this, &TablePanel::followSelection);
    m_fitting.setSingleShot(true);
    connect(&m_fitting, &QTimer::timeout, this, &TablePanel::fitColumns);
    connectModel();
}

void TablePanel::connectModel()
{
    // The row of the selected subject may be added later, for example after startup.
    connect(m_sorted, &QAbstractItemModel::rowsInserted, this, [this] {
        m_fitting.start(0);
        const Subject &chosen = m_selection.subject();
        if (chosen.kind != SubjectKind::Nothing && !selectionModel()->hasSelection())
            followSelection(chosen);
    });
    connect(&m_rows, &RowModel::usedColumnsChanged, this, [this] {
        for (int column = 0; column < m_rows.columnCount(); ++column)
            setColumnHidden(column, !m_rows.usesColumn(column));
        m_fitting.start(0);
    });
    connect(m_sorted, &QAbstractItemModel::dataChanged, this, [this] { m_fitting.start(0); });
    connect(m_sorted, &QAbstractItemModel::headerDataChanged, this, [this] {
        m_needed.clear(); // texts may be shorter in the new language
        m_headingWidths.clear();
        m_resizedByUser = false;
        m_fitting.start(0);
    });
    connect(horizontalHeader(), &QHeaderView::sectionResized, this,
            [this](int, int before, int now) {
                // A size of 0 means hidden.
                const bool resizedByUser = !m_fittingNow && isVisible() && before > 0 && now > 0;
                m_resizedByUser = m_resizedByUser || resizedByUser;
            });
}

void TablePanel::setEmptyText(const QString &text)
{
    m_emptyText = text;
    viewport()->update();
}

QString TablePanel::emptyText() const
{
    if (m_sorted->rowCount() > 0)
        return {};
    if (m_rows.rowCount() == 0)
        return m_emptyText;
    return tr("No row matches “%1”.\nChange the filter, or press Esc to clear it.")
        .arg(m_sorted->filterText());
}

void TablePanel::setFilter(const QString &filterText)
{
    m_sorted->setFilterText(filterText);
    if (m_selection.subject().kind != SubjectKind::Nothing && !selectionModel()->hasSelection())
        followSelection(m_selection.subject());
}

// ---- copying

QList<int> TablePanel::textColumns() const
{
    QList<int> columns;
    for (int column = 0; column < m_rows.columnCount(); ++column) {
        if (!m_reserved.contains(column) && m_rows.usesColumn(column))
            columns << column;
    }
    return columns;
}

QString TablePanel::rowText(int shownRow) const
{
    const Row &row = m_rows.rows()[sourceRow(shownRow)];
    QStringList fields;
    for (const int column : textColumns())
        fields << QString(row.cells[column].text).replace(u'\n', u" · "_s).replace(u'\t', u' ');
    return fields.join(u'\t');
}

QString TablePanel::asText() const
{
    QStringList headings;
    for (const int column : textColumns())
        headings << m_rows.headerData(column, Qt::Horizontal, Qt::DisplayRole).toString();
    QStringList lines{headings.join(u'\t')};
    for (int row = 0; row < m_sorted->rowCount(); ++row)
        lines << rowText(row);
    return lines.join(u'\n');
}

void TablePanel::keyPressEvent(QKeyEvent *event)
{
    if (!event->matches(QKeySequence::Copy))
        return QTableView::keyPressEvent(event);
    QStringList lines;
    for (const QModelIndex &row : selectionModel()->selectedRows())
        lines << rowText(row.row());
    QGuiApplication::clipboard()->setText(lines.isEmpty() ? asText() : lines.join(u'\n'));
}

QString TablePanel::hiddenDetails() const
{
    const QModelIndexList selected = selectionModel()->selectedRows(stretchColumn());
    if (selected.isEmpty())
        return {};
    const QModelIndex &cell = selected.first();
    const QString fullText = cell.data(Qt::ToolTipRole).toString();
    const bool elided = itemDelegate()->sizeHint({}, cell).width() > columnWidth(cell.column());
    return elided || fullText.contains(u'\n') ? fullText : QString();
}

// ---- column widths

void TablePanel::reserveWidth(int column, int width)
{
    if (m_reserved.value(column, -1) == width)
        return;
    m_reserved.insert(column, width);
    m_fitting.start(0);
}

int TablePanel::stretchColumn() const
{
    return m_filling < 0 ? m_rows.columnCount() - 1 : m_filling;
}

bool TablePanel::isSecondary(int column) const
{
    return m_rows.usesColumn(column) && m_rows.secondaryColumns().contains(column);
}

// Columns never shrink to their content, or changing numbers would move the other columns.
void TablePanel::measureColumn(int column)
{
    if (m_headingWidths[column] == 0) // a hidden heading cannot be measured
        showColumn(column);
    m_headingWidths[column]
        = std::max(m_headingWidths[column], horizontalHeader()->sectionSizeHint(column));
    int &width = m_needed[column];
    width = std::max({width, m_headingWidths[column], m_reserved.value(column)});
    for (const int row : rowsWithLongestText(m_rows.rows(), column))
        width = std::max(width, itemDelegate()->sizeHint({}, m_rows.index(row, column)).width());
}

void TablePanel::fitColumns()
{
    if (m_resizedByUser || !isVisible())
        return;
    m_fittingNow = true;
    const int columns = m_rows.columnCount();
    m_needed.resize(columns);
    m_headingWidths.resize(columns);
    QList<int> needed(columns, 0);
    QList<int> least(columns, 0);
    for (int column = 0; column < columns; ++column) {
        if (isColumnHidden(column) && !isSecondary(column))
            continue;
        measureColumn(column);
        needed[column] = m_needed[column];
        least[column] = m_reserved.contains(column) ? m_needed[column] : m_headingWidths[column];
    }
    for (const int column : m_rows.secondaryColumns()) {
        if (wouldTruncateShortTexts(needed, viewport()->width(), least))
            needed[column] = 0;
        setColumnHidden(column, needed[column] == 0);
    }
    const QList<int> widths = columnWidths(needed, stretchColumn(), viewport()->width(), least);
    for (int column = 0; column < columns; ++column) {
        if (widths[column] > 0 && widths[column] != columnWidth(column))
            setColumnWidth(column, widths[column]);
    }
    m_fittingNow = false;
    emit columnsFitted();
}

void TablePanel::resizeEvent(QResizeEvent *event)
{
    QTableView::resizeEvent(event);
    m_fitting.start(0);
}

void TablePanel::showEvent(QShowEvent *event)
{
    QTableView::showEvent(event);
    fitColumns();
    if (!m_opensAtTop)
        return;
    scrollToTop();
    setCurrentIndex(m_sorted->index(0, 0));
}

void TablePanel::followSelection(const Subject &subject)
{
    const int row = m_rows.rowOf(subject);
    const QModelIndex targetIndex = m_sorted->mapFromSource(m_rows.index(row, 0));
    if (!targetIndex.isValid()) {
        clearSelection();
        return;
    }
    const QModelIndex current = currentIndex();
    const bool there
        = current.isValid() && m_rows.subjectAt(m_sorted->mapToSource(current).row()) == subject;
    if (!there)
        selectionModel()->setCurrentIndex(
            targetIndex, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
}

void TablePanel::selectionChanged(const QItemSelection &selected, const QItemSelection &deselected)
{
    QTableView::selectionChanged(selected, deselected);
    const QModelIndexList rows = selectionModel()->selectedRows();
    if (rows.size() != 1 || !hasFocus())
        return;
    const Subject subject = m_rows.subjectAt(m_sorted->mapToSource(rows.first()).row());
    if (subject.kind != SubjectKind::Nothing)
        m_selection.select(subject);
}

QList<Subject> TablePanel::selectedSubjects() const
{
    QList<Subject> subjects;
    for (const QModelIndex &row : selectionModel()->selectedRows())
        subjects << m_rows.subjectAt(sourceRow(row.row()));
    return subjects;
}

int TablePanel::currentSourceRow() const
{
    return currentIndex().isValid() ? m_sorted->mapToSource(currentIndex()).row() : -1;
}

int TablePanel::sourceRow(int shownRow) const
{
    return m_sorted->mapToSource(m_sorted->index(shownRow, 0)).row();
}

void TablePanel::selectSourceRow(int row)
{
    setCurrentIndex(m_sorted->mapFromSource(m_rows.index(row, 0)));
}

// The first arrow key must select the first row. With an invisible current index, it would skip
// that row.
void TablePanel::focusInEvent(QFocusEvent *event)
{
    QTableView::focusInEvent(event);
    if (!selectionModel()->hasSelection())
        selectionModel()->clearCurrentIndex();
}

void TablePanel::contextMenuEvent(QContextMenuEvent *event)
{
    const bool keyboard = event->reason() == QContextMenuEvent::Keyboard;
    const QPoint place = keyboard ? visualRect(currentIndex()).center() : event->pos();
    const QModelIndex row = keyboard ? currentIndex() : indexAt(place);
    if (!row.isValid())
        return;
    if (!selectionModel()->isSelected(row))
        setCurrentIndex(row);
    emit contextMenuRequested(m_rows.subjectAt(m_sorted->mapToSource(row).row()),
                              viewport()->mapToGlobal(place));
}

void TablePanel::paintEvent(QPaintEvent *event)
{
    QTableView::paintEvent(event);
    const QString text = emptyText();
    if (text.isEmpty())
        return;
    QPainter painter(viewport());
    painter.setFont(m_theme.font(TextSize::Body));
    painter.setPen(m_theme.colors().muted);
    const int side = std::max(16, (viewport()->width() - emptyTextWidth) / 2);
    painter.drawText(viewport()->rect().adjusted(side, 0, -side, 0),
                     Qt::AlignCenter | Qt::TextWordWrap, text);
}
} // namespace Gui
