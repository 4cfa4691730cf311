// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/verbs.h"
#include "gui/base/clusterview.h"

#include <QObject>
#include <QTimer>

class QPushButton;

namespace Gui
{
class TablePanel;

// The buttons in the Actions column of a DrbdModel's table: those that fit each resource's state.
// They only request a plan, which does the checks. Only visible rows have widgets.
class ResourceButtons : public QObject
{
    Q_OBJECT
public:
    explicit ResourceButtons(TablePanel &table);
    void show(const ClusterView &view); // the view that the model has just shown

signals:
    void planRequested(const Core::Verb &verb);
    void repairRequested(); // of a split brain
    void replacementRequested(); // of a failed disk

private:
    enum class Request : quint8 { Plan, SplitBrainRepair, DiskReplacement };
    struct Button {
        QString text;
        Request request = Request::Plan;
        Core::Verb verb = {}; // of the plan
        friend bool operator==(const Button &, const Button &) = default;
    };
    class ButtonRow;

    QList<Button> buttonsFor(const Core::ReplicationView &resource) const;
    QWidget *makeRow(const QList<Button> &buttons, const Core::ResourceName &resource);
    void press(const Button &button, QPushButton &widget);
    void place();

    TablePanel &m_table;
    ClusterView m_view;
    QTimer m_placing;
};
} // namespace Gui
