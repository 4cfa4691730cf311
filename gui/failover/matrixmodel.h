// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/failover/scenario.h"

#include <QAbstractTableModel>

namespace Gui
{
struct MatrixContent {
    QList<Scenario> scenarios;
    QString filter = {}; // part of a guest's number or name
    bool resources = false; // see Core::usesResourceTerms()
    bool checking = false; // the first poll has not ended
    int sortColumn = -1; // -1 keeps the order of `scenarios`
    Qt::SortOrder sortOrder = Qt::AscendingOrder; // ascending: the worst outcome first
    friend bool operator==(const MatrixContent &, const MatrixContent &) = default;
};

// The failover matrix, with a row for each failure and a column for each guest. When there are many
// guests, those with the same outcome in every row share a column. Without guests there is one
// empty column.
class MatrixModel : public QAbstractTableModel
{
    Q_OBJECT
public:
    using QAbstractTableModel::QAbstractTableModel;
    enum Role { MatrixToneRole = Qt::UserRole, BadgeRole, BadgeToneRole };
    static constexpr int maxUngroupedGuests = 4; // columns that fit a laptop's screen

    void setContent(MatrixContent content); // resets only if rows or columns change
    const QList<Scenario> &scenarios() const { return m_content.scenarios; }
    qsizetype guestCount() const; // regardless of the filter
    void retranslate();

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    using Column = QList<qsizetype>; // indexes into the guests of any prediction
    static QList<Column> columnsOf(const MatrixContent &content);
    QString columnTitle(const Column &column) const;
    QString guestNames(const Column &column, qsizetype most) const;
    QVariant rowHeader(const Scenario &scenario, int role) const;
    QString cellText(const Scenario &scenario, const Column &column) const;
    QString cellToolTip(const Scenario &scenario, const Column &column) const;

    MatrixContent m_content;
    QList<Column> m_columns;
};
} // namespace Gui
