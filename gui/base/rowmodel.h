// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/clusterview.h"
#include "gui/base/statusstyle.h"
#include "gui/base/subject.h"

#include <QAbstractTableModel>

namespace Gui
{
struct Cell {
    QString text;
    Tone tone = Tone::Neutral;
    bool sign = false; // show the tone's icon before the text
    bool number = false; // right-aligned
    QVariant order; // sort key; if invalid, the text is used
    friend bool operator==(const Cell &, const Cell &) = default;
};
inline Cell plainCell(const QString &cellText)
{
    return {cellText, Tone::Neutral, false, false, {}};
}
struct Row {
    QString key; // stays the same from snapshot to snapshot
    Subject subject; // selected by a click on the row
    QList<Cell> cells;
    friend bool operator==(const Row &, const Row &) = default;
};

enum RowRole { ToneRole = Qt::UserRole, SignRole, OrderRole, MutedRole };

// A table model with keyed rows. setRows() signals only the differences, so that selection,
// scrolling and sorting survive each snapshot.
class RowModel : public QAbstractTableModel
{
    Q_OBJECT
public:
    using QAbstractTableModel::QAbstractTableModel;
    virtual void show(const ClusterView & /*view*/, const ClusterSource & /*source*/) { }
    void retranslate(); // updates the headings; show() updates the rows

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

    Subject subjectAt(int row) const;
    int rowOf(const Subject &subject) const; // returns the first matching row, or -1
    const QList<Row> &rows() const { return m_rows; }
    bool usesColumn(int column) const { return !m_unused.contains(column); }
    // The columns that a narrow table may hide, the least important first.
    virtual QList<int> secondaryColumns() const { return {}; }

signals:
    void usedColumnsChanged();

protected:
    virtual QStringList headings() const = 0;
    virtual QList<int> numericColumns() const { return {}; } // columns with a right-aligned heading
    void setRows(const QList<Row> &rows);
    // Columns that do not apply to this cluster are neither shown nor copied.
    void setUnusedColumns(const QList<int> &columns);

private:
    void removeMissing(const QList<Row> &rows);
    void moveOrInsertRow(int at, const Row &row);
    void updateAll(const QList<Row> &rows); // the same keys, in the same order
    void update(int at, const Row &row);

    QList<Row> m_rows;
    QList<int> m_unused;
};
} // namespace Gui
