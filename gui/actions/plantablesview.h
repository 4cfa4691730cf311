// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"
#include "gui/base/theme.h"

#include <QLabel>

namespace Gui
{
// The tables of a plan. A long table is cut short until the user asks for all of its rows.
class PlanTablesView : public QLabel
{
    Q_OBJECT
public:
    explicit PlanTablesView(const Theme &theme, QWidget *parent = nullptr);

    void show(const QList<Core::PlanTable> &tables);
    bool isEmpty() const { return m_tables.isEmpty(); }

private:
    QString tableHtml(const Core::PlanTable &table) const;

    const Theme &m_theme;
    QList<Core::PlanTable> m_tables;
    bool m_showsAllRows = false;
};
} // namespace Gui
