// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/actions/actionoffers.h"
#include "gui/actions/buttonplans.h"
#include "gui/inspector/buttonfacts.h"
#include "gui/inspector/inspector.h"
#include "gui/replication/splitbrainmemory.h"
#include "gui/window/machineaccess.h"
#include "gui/window/windowactions.h"

namespace Gui
{
class JournalModel;
class RowButtons;
class TopologyScene;
class TrainingFaults;
struct FaultOffer;

// Offers the actions and tools of the current cluster as menus, buttons and entries of the command
// palette. A disabled action shows the reason; an enabled one opens its plan.
class ActionMenus : public QObject
{
    Q_OBJECT
public:
    ActionMenus(const Theme &theme, const OpenClusters &clusters, ActionCenter &center,
                MachineAccess &machines, const JournalModel &journal, WindowActions &actions,
                QWidget &window);

    void followSelection(const Subject &selected); // call before its buttons are filled
    void fill(QMenu &menu, const Subject &subject); // replaces its entries
    void fill(Inspector &inspector, const Subject &subject); // its buttons
    void fill(RowButtons &buttons, const Subject &subject);
    QList<InspectorAction> machineActions(const Subject &machine); // on the page of the nodes
    void fill(TopologyScene &scene); // the buttons on its cards and links
    void clickButton(const Subject &subject, ButtonRole role); // handles a click on a scene button
    TrainingFaults &faults() const { return *m_faults; }
    // Opens a context menu at a screen position, with `more` at its end.
    void open(const Subject &subject, const QPoint &at, const QList<ActionId> &more = {});
    // Returns false if there are fewer than two guests, or no action applies to several of them.
    bool openForGuests(const QList<Subject> &guests, const QPoint &at);
    QList<PaletteEntry> paletteEntries(const QList<ActionOffer> &planned, QObject *parent);

    // Returns an empty string if the action is available.
    QString disabledReason(Core::VerbKind kind, const Subject &subject);
    void presentPlan(Core::VerbKind kind, const Subject &subject);
    void openRemedyPlan(const Core::Problem &problem); // opens the plan that fixes it
    void moveGuest(int guest, const Core::NodeName &target);

    QString repairDisabledReason(); // empty if there is a split brain to repair
    void openSplitBrain(); // opens the repair assistant
    void closeSplitBrain(); // when the window switches to another cluster

signals:
    void guestRecipeRequested(int guest, bool underHa); // add the guest to HA, or remove it
    void refused(const QString &title, const QString &reason);

private:
    QString disabledReason(const ActionOffer &offer) const;
    QAction *actionOf(const QString &text, const QString &disabledReason, QObject *parent,
                      const std::function<void()> &run);
    QAction *actionOf(const ActionOffer &offer, QObject *parent);
    QAction *actionOf(const ToolOffer &offer, QObject *parent);
    QAction *actionOf(const FaultOffer &offer, QObject *parent);
    QList<FaultOffer> faultOffers() const; // empty unless the training cluster is shown
    QAction *makeHaRecipeAction(const Core::GuestView &guest, QObject *parent);
    QList<InspectorAction> inspectorActionsFor(const Subject &subject, const OpenCluster &cluster);
    InspectorAction replaceAction(ActionId id);
    QList<InspectorAction> reachableNodeActions(const Subject &node, const OpenCluster &cluster);
    void addEntries(QMenu &menu, const Subject &subject);
    void addFaultActions(QMenu &menu, const Subject &subject);
    void addActions(QMenu &menu, const Subject &subject, const ClusterView &view);
    void addTools(QMenu &menu, const Subject &subject);
    void presentPlan(const Core::Planner &planner);

    const Theme &m_theme;
    const OpenClusters &m_clusters;
    ActionCenter &m_center;
    MachineAccess &m_machines;
    const JournalModel &m_journal;
    WindowActions &m_actions;
    QWidget &m_window;
    TrainingFaults *m_faults;
    ButtonPlans m_plans;
    SplitBrainMemory m_repairs; // from the audit log
    QPointer<QDialog> m_splitBrain; // null unless the dialog is open
};
} // namespace Gui
