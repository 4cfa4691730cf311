// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/problem.h"
#include "core/model/health/problemrows.h"

#include <QTreeWidget>

namespace Gui
{
class Theme;

// Problems by group, each with its consequence, its age and its fix. One is selected unless the
// list is empty.
class ProblemList : public QTreeWidget
{
    Q_OBJECT
public:
    enum Column { Description, Age, Fix };

    explicit ProblemList(const Theme &theme, QWidget *parent = nullptr);

    void setRows(const QList<Core::ProblemRow> &rows, const QDateTime &now);
    QString selectedId() const; // of the first member; empty if nothing is selected
    void select(const QString &id);

signals:
    void fixRequested(const QString &id);

private:
    void rebuild(const QList<Core::ProblemRow> &rows);
    void addRow(const Core::ProblemRow &cause);

    QStringList m_layout; // the data from which the rows and buttons were built
    QHash<QString, QTreeWidgetItem *> m_rows; // by the id of each member
};
} // namespace Gui
