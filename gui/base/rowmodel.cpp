// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/rowmodel.h"

#include <QSet>

#include <algorithm>

namespace Gui
{
void RowModel::retranslate()
{
    emit headerDataChanged(Qt::Horizontal, 0, columnCount() - 1);
}

int RowModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_rows.size());
}

// Called for every index, and headings() translates each time.
int RowModel::columnCount(const QModelIndex &parent) const
{
    if (parent.isValid())
        return 0;
    return int(m_rows.isEmpty() ? headings().size() : m_rows.first().cells.size());
}

QVariant RowModel::data(const QModelIndex &index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid | CheckIndexOption::ParentIsInvalid))
        return {};
    const Cell cell = m_rows[index.row()].cells.value(index.column());
    switch (role) {
    case Qt::DisplayRole: // further lines are details
        return cell.text.left(cell.text.indexOf(u'\n'));
    case Qt::ToolTipRole:
        return cell.text;
    case Qt::AccessibleTextRole: // screen readers cannot read the icon
        return cell.sign ? QStringLiteral("%1, %2").arg(cell.text, toneDisplayName(cell.tone))
                         : cell.text;
    case Qt::TextAlignmentRole:
        return int((cell.number ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter);
    case ToneRole:
        return int(cell.tone);
    case SignRole:
        return cell.sign;
    case OrderRole:
        return cell.order.isValid() ? cell.order : QVariant(cell.text);
    default:
        return {};
    }
}

QVariant RowModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal)
        return {};
    if (role == Qt::DisplayRole)
        return headings().value(section);
    if (role == Qt::TextAlignmentRole)
        return int((numericColumns().contains(section) ? Qt::AlignRight : Qt::AlignLeft)
                   | Qt::AlignVCenter);
    return {};
}

Subject RowModel::subjectAt(int row) const
{
    return row >= 0 && row < m_rows.size() ? m_rows[row].subject : Subject();
}

int RowModel::rowOf(const Subject &subject) const
{
    const auto it = std::ranges::find(std::as_const(m_rows), subject, &Row::subject);
    return it == m_rows.cend() ? -1 : int(it - m_rows.cbegin());
}

void RowModel::setRows(const QList<Row> &rows)
{
    if (std::ranges::equal(std::as_const(m_rows), rows, {}, &Row::key, &Row::key)) {
        updateAll(rows);
        return;
    }
    removeMissing(rows);
    QSet<QString> known;
    for (const Row &row : std::as_const(m_rows))
        known.insert(row.key);
    for (int i = 0; i < rows.size();) {
        if (known.contains(rows[i].key)) {
            moveOrInsertRow(i, rows[i]);
            ++i;
            continue;
        }
        // Insert adjacent new rows together, because views process each signal separately.
        int end = i;
        while (end < rows.size() && !known.contains(rows[end].key))
            ++end;
        beginInsertRows({}, i, end - 1);
        m_rows = m_rows.first(i) + rows.sliced(i, end - i) + m_rows.sliced(i);
        endInsertRows();
        i = end;
    }
}

void RowModel::setUnusedColumns(const QList<int> &columns)
{
    if (std::exchange(m_unused, columns) != columns)
        emit usedColumnsChanged();
}

void RowModel::removeMissing(const QList<Row> &rows)
{
    QSet<QString> kept;
    for (const Row &row : rows)
        kept.insert(row.key);
    for (int i = int(m_rows.size()) - 1; i >= 0; --i) {
        if (kept.contains(m_rows[i].key))
            continue;
        const int last = i;
        while (i > 0 && !kept.contains(m_rows[i - 1].key))
            --i;
        beginRemoveRows({}, i, last);
        m_rows.remove(i, last - i + 1);
        endRemoveRows();
    }
}

void RowModel::moveOrInsertRow(int at, const Row &row)
{
    int from = at;
    while (from < m_rows.size() && m_rows[from].key != row.key)
        ++from;
    if (from == m_rows.size()) {
        beginInsertRows({}, at, at);
        m_rows.insert(at, row);
        endInsertRows();
        return;
    }
    if (from != at) {
        beginMoveRows({}, from, from, {}, at);
        m_rows.move(from, at);
        endMoveRows();
    }
    update(at, row);
}

void RowModel::updateAll(const QList<Row> &rows)
{
    QList<int> changed;
    for (int i = 0; i < rows.size(); ++i) {
        if (m_rows.at(i) != rows[i])
            changed << i;
    }
    // Views sort and filter again for each signal.
    constexpr qsizetype mostSeparateSignals = 32;
    if (changed.size() <= mostSeparateSignals) {
        for (const int i : std::as_const(changed))
            update(i, rows[i]);
        return;
    }
    m_rows = rows;
    emit dataChanged(index(changed.first(), 0), index(changed.last(), columnCount() - 1));
}

void RowModel::update(int at, const Row &row)
{
    if (m_rows.at(at) == row)
        return;
    int first = -1;
    int last = -1;
    for (int column = 0; column < columnCount(); ++column) {
        if (m_rows[at].cells.value(column) == row.cells.value(column))
            continue;
        first = first < 0 ? column : first;
        last = column;
    }
    m_rows[at] = row;
    if (first >= 0)
        emit dataChanged(index(at, first), index(at, last));
}
} // namespace Gui
