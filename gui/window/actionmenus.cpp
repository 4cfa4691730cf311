// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/actionmenus.h"

#include "core/model/facts/powerproof.h"
#include "core/model/health/resourceterms.h"
#include "core/model/prediction/clusterkind.h"
#include "core/plan/problemfix.h"
#include "core/stack/stacks.h"
#include "gui/actions/actioncenter.h"
#include "gui/actions/journalmodel.h"
#include "gui/actions/mainoffers.h"
#include "gui/actions/sheethost.h"
#include "gui/replication/splitbraindialog.h"
#include "gui/topology/topologyscene.h"
#include "gui/training/trainingfaults.h"
#include "gui/window/menuentries.h"
#include "gui/window/replaceoffers.h"
#include "gui/window/rowbuttons.h"

#include <QMenu>

#include <algorithm>

namespace Gui
{
using Core::VerbKind;

namespace
{
// Recipes edit cluster.conf, which only Proxmox VE 3 has.
bool hasRecipes(const ClusterView &view)
{
    return Core::kindOf(*view.snapshot).words().configuration == u"cluster.conf";
}

bool hasSeparatorAbove(const ActionOffer &offer)
{
    return Core::entryOf(offer.verb.kind).traits.beginsGroup
        && offer.verb.kind != VerbKind::SetRate;
}

// The action on a node's card. It is chosen without planning: the plan shows the blockers.
std::optional<VerbKind> cardVerb(const Core::Machine &node, const Core::ClusterSnapshot &snapshot)
{
    if (node.kind != Core::MachineKind::Node)
        return std::nullopt;
    QList<VerbKind> candidates{VerbKind::Fence};
    if (Core::isKnownOff(node, snapshot))
        candidates = {VerbKind::PowerOn};
    else if (Core::isMachineReachable(node))
        candidates << VerbKind::ShutDownNode; // on a stack that only fences by watchdog
    for (const VerbKind kind : std::as_const(candidates)) {
        if (Core::hasVerb(kind, snapshot))
            return kind;
    }
    return std::nullopt;
}
} // namespace

ActionMenus::ActionMenus(const Theme &theme, const OpenClusters &clusters, ActionCenter &center,
                         MachineAccess &machines, const JournalModel &journal,
                         WindowActions &actions, QWidget &window)
    : QObject(&window), m_theme(theme), m_clusters(clusters), m_center(center),
      m_machines(machines), m_journal(journal), m_actions(actions), m_window(window),
      m_faults(new TrainingFaults(this))
{
    connect(m_faults, &TrainingFaults::failed, this,
            [this](const QString &reason) { emit refused(tr("Training cluster"), reason); });
}

// ---- menus

void ActionMenus::fill(QMenu &menu, const Subject &subject)
{
    menu.clear();
    qDeleteAll(menu.findChildren<QMenu *>(QString(), Qt::FindDirectChildrenOnly));
    addEntries(menu, subject);
    MenuEntries::enforceLimit(menu);
}

void ActionMenus::open(const Subject &subject, const QPoint &at, const QList<ActionId> &more)
{
    auto *menu = new QMenu(&m_window);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setToolTipsVisible(true);
    addEntries(*menu, subject);
    menu->addSeparator();
    if (subject.kind == SubjectKind::Machine)
        menu->addAction(m_actions.action(ActionId::Reconnect));
    if (subject.kind != SubjectKind::Nothing)
        menu->addAction(m_actions.action(ActionId::CopyFacts));
    for (const ActionId id : more)
        menu->addAction(m_actions.action(id));
    MenuEntries::enforceLimit(*menu);
    menu->popup(at);
}

bool ActionMenus::openForGuests(const QList<Subject> &guests, const QPoint &at)
{
    const OpenCluster *cluster = m_clusters.current();
    QList<int> ids;
    for (const Subject &guest : guests) {
        if (guest.kind == SubjectKind::Guest)
            ids << guest.id.toInt();
    }
    if (ids.size() < 2 || !cluster
        || !Core::hasVerb(VerbKind::ProtectGuest, *cluster->view.snapshot))
        return false;
    std::ranges::sort(ids);
    auto *menu = new QMenu(&m_window);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setToolTipsVisible(true);
    for (const VerbKind kind : {VerbKind::ProtectGuest, VerbKind::UnprotectGuest}) {
        const Core::Verb verb{.kind = kind, .vmid = ids.first(), .moreGuests = ids.mid(1)};
        menu->addAction(actionOf(offerOf(verb, cluster->view), menu));
    }
    menu->popup(at);
    return true;
}

void ActionMenus::addEntries(QMenu &menu, const Subject &subject)
{
    if (const OpenCluster *cluster = m_clusters.current()) {
        if (const std::optional<ActionId> replace = replacementFor(subject, cluster->view))
            menu.addAction(m_actions.action(*replace));
        addActions(menu, subject, cluster->view);
        addFaultActions(menu, subject);
    }
    addTools(menu, subject);
}

void ActionMenus::addActions(QMenu &menu, const Subject &subject, const ClusterView &view)
{
    QList<ActionOffer> offers = offersFor(subject, view);
    std::ranges::stable_sort(offers, {}, [&subject](const ActionOffer &offer) {
        return MenuEntries::path(offer.verb, subject).size(); // submenus come last
    });
    for (const ActionOffer &offer : std::as_const(offers)) {
        QMenu &parent = MenuEntries::submenu(menu, MenuEntries::path(offer.verb, subject));
        if (hasSeparatorAbove(offer))
            parent.addSeparator();
        QAction *action = actionOf(offer, &parent);
        action->setText(MenuEntries::name(offer.verb, view));
        parent.addAction(action);
    }
    const Core::GuestView *guest
        = subject.kind == SubjectKind::Guest ? guestOf(view, subject.id.toInt()) : nullptr;
    if (guest && hasRecipes(view)) {
        QMenu &parent = MenuEntries::submenu(menu, {MenuEntries::haTitle()});
        QAction *action = makeHaRecipeAction(*guest, &parent);
        const VerbKind kind
            = guest->highlyAvailable ? VerbKind::ReleaseGuest : VerbKind::ManageGuest;
        action->setText(MenuEntries::name({.kind = kind}, view));
        parent.addAction(action);
    }
    QAction *repair = m_actions.action(ActionId::SplitBrain);
    if (isDataSubject(subject))
        menu.addAction(repair);
    else if (!offers.isEmpty() && !offers.last().verb.resource.isEmpty())
        MenuEntries::submenu(menu, {MenuEntries::replicationTitle()}).addAction(repair);
}

void ActionMenus::addFaultActions(QMenu &menu, const Subject &subject)
{
    for (const FaultOffer &offer : faultOffers()) {
        if (offer.subject != subject)
            continue;
        QMenu &parent = subject.kind == SubjectKind::Machine
            ? MenuEntries::submenu(menu, {MenuEntries::powerTitle()})
            : menu;
        QAction *action = actionOf(offer, &parent);
        action->setText(offer.text);
        parent.addSeparator();
        parent.addAction(action);
    }
}

void ActionMenus::addTools(QMenu &menu, const Subject &subject)
{
    const QList<ToolOffer> offers = m_machines.offersFor(subject);
    if (offers.isEmpty())
        return;
    QMenu &tools = MenuEntries::submenu(menu, {tr("Console and &logs")});
    tools.setObjectName(QStringLiteral("machineTools"));
    for (const ToolOffer &offer : offers) {
        QAction *action = actionOf(offer, &tools);
        if (!offer.shortTitle.isEmpty())
            action->setText(offer.shortTitle);
        tools.addAction(action);
    }
}

QAction *ActionMenus::actionOf(const QString &text, const QString &disabledReason, QObject *parent,
                               const std::function<void()> &run)
{
    auto *action = new QAction(text, parent);
    action->setEnabled(disabledReason.isEmpty());
    action->setToolTip(disabledReason.isEmpty() ? text : disabledReason);
    connect(action, &QAction::triggered, this, run);
    return action;
}

QAction *ActionMenus::actionOf(const ActionOffer &offer, QObject *parent)
{
    return actionOf(tr("%1…").arg(Core::rendered(offer.plan.title)), disabledReason(offer), parent,
                    [this, planner = offer.planner] { presentPlan(planner); });
}

QAction *ActionMenus::actionOf(const ToolOffer &offer, QObject *parent)
{
    return actionOf(Core::rendered(offer.title), offer.disabledReason, parent, offer.open);
}

QAction *ActionMenus::actionOf(const FaultOffer &offer, QObject *parent)
{
    return actionOf(offer.title, m_center.unavailabilityReason(m_clusters.currentName()), parent,
                    [this, steps = offer.steps] { emit m_faults->stepsRequested(steps); });
}

// On Proxmox VE 3, adding a guest to HA is an edit of cluster.conf.
QAction *ActionMenus::makeHaRecipeAction(const Core::GuestView &guest, QObject *parent)
{
    const bool readable = m_clusters.current()->source->confReader();
    return actionOf(tr("%1…").arg(Core::rendered(haToggleLabel(guest))),
                    readable ? QString() : OpenClusters::readOnlyRecordingMessage(), parent,
                    [this, id = guest.id, under = !guest.highlyAvailable] {
                        emit guestRecipeRequested(id, under);
                    });
}

// ---- buttons and the command palette

void ActionMenus::followSelection(const Subject &selected)
{
    const OpenCluster *cluster = m_clusters.current();
    m_plans.follow(cluster ? cluster->source : nullptr, selected);
}

QList<FaultOffer> ActionMenus::faultOffers() const
{
    const OpenCluster *cluster = m_clusters.current();
    return cluster && m_clusters.isTraining() ? m_faults->offers(*cluster->view.snapshot)
                                              : QList<FaultOffer>();
}

void ActionMenus::fill(TopologyScene &scene)
{
    const OpenCluster *cluster = m_clusters.current();
    if (!cluster)
        return scene.setButtons({});
    const Core::ClusterSnapshot &snapshot = *cluster->view.snapshot;
    if (m_clusters.isTraining())
        m_faults->follow(snapshot);
    const QString never = m_center.unavailabilityReason(cluster->name);
    QList<TopologyButton> buttons;
    for (const Core::Machine &machine : snapshot.machines) {
        if (const std::optional<VerbKind> kind = cardVerb(machine, snapshot))
            buttons << TopologyButton{
                machineSubject(machine.name),
                ButtonRole::Action,
                {MenuEntries::name({.kind = *kind}, cluster->view), never, never.isEmpty()}};
    }
    for (const FaultOffer &offer : faultOffers())
        buttons << TopologyButton{
            offer.subject,
            ButtonRole::Fault,
            {offer.text, never.isEmpty() ? offer.title : never, never.isEmpty()}};
    scene.setButtons(buttons);
}

void ActionMenus::clickButton(const Subject &subject, ButtonRole role)
{
    const OpenCluster *cluster = m_clusters.current();
    if (!cluster)
        return;
    if (const QString never = m_center.unavailabilityReason(cluster->name); !never.isEmpty())
        return emit refused(tr("Action unavailable"), never);
    if (role == ButtonRole::Fault) {
        for (const FaultOffer &offer : faultOffers()) {
            if (offer.subject == subject)
                emit m_faults->stepsRequested(offer.steps);
        }
        return;
    }
    const Core::ClusterSnapshot &snapshot = *cluster->view.snapshot;
    if (const auto kind = cardVerb(Core::machineOf(snapshot, Core::NodeName(subject.id)), snapshot))
        presentPlan(*kind, subject);
}

void ActionMenus::fill(Inspector &inspector, const Subject &subject)
{
    const OpenCluster *cluster = m_clusters.current();
    inspector.setActions(cluster ? inspectorActionsFor(subject, *cluster)
                                 : QList<InspectorAction>(),
                         isDataSubject(subject) || subject.kind == SubjectKind::Machine
                             || subject.kind == SubjectKind::Guest);
}

void ActionMenus::fill(RowButtons &buttons, const Subject &subject)
{
    const OpenCluster *cluster = m_clusters.current();
    if (!cluster || subject.kind != buttons.kind() || !buttons.isVisible())
        return buttons.setRowActions({});
    QList<InspectorAction> actions = inspectorActionsFor(subject, *cluster);
    const Core::GuestView *guest
        = subject.kind == SubjectKind::Guest ? guestOf(cluster->view, subject.id.toInt()) : nullptr;
    // The first tool of a guest is its console.
    if (const ToolOffer tool = m_machines.offersFor(subject).value(0); !tool.shortTitle.isEmpty())
        actions << InspectorAction{tool.shortTitle, Core::rendered(tool.title), tool.disabledReason,
                                   tool.open};
    if (guest && !guest->highlyAvailable
        && Core::hasVerb(VerbKind::ProtectGuest, *cluster->view.snapshot)) {
        const ActionOffer offer
            = m_plans.offerOf({.kind = VerbKind::ProtectGuest, .vmid = guest->id}, cluster->view);
        actions << InspectorAction{tr("Protect…"), Core::rendered(offer.plan.title),
                                   disabledReason(offer),
                                   [this, planner = offer.planner] { presentPlan(planner); }};
    }
    buttons.setRowActions(actions);
}

InspectorAction ActionMenus::replaceAction(ActionId id)
{
    return {tr("Replace…"), m_actions.action(id)->text().remove(u'&'),
            replacementDisabledReason(id, m_clusters), [this, id] { m_actions.run(id); }};
}

QList<InspectorAction> ActionMenus::machineActions(const Subject &machine)
{
    const OpenCluster *cluster = m_clusters.current();
    if (!cluster)
        return {};
    const Core::NodeName name(machine.id);
    const Core::Machine &facts = Core::machineOf(*cluster->view.snapshot, name);
    if (facts.kind == Core::MachineKind::Node)
        return Core::isMachineReachable(facts) ? reachableNodeActions(machine, *cluster)
                                               : inspectorActionsFor(machine, *cluster);
    const ToolOffer terminal = m_machines.terminalOffer(name);
    return {{terminal.shortTitle, Core::rendered(terminal.title), terminal.disabledReason,
             terminal.open},
            replaceAction(ActionId::ReplaceQuorumServer)};
}

// Like the button of a card, these are offered without planning: the plan shows the blockers.
QList<InspectorAction> ActionMenus::reachableNodeActions(const Subject &node,
                                                         const OpenCluster &cluster)
{
    const Core::ClusterSnapshot &snapshot = *cluster.view.snapshot;
    const bool isDrained
        = Core::kindOf(snapshot).isInMaintenance(Core::NodeName(node.id), snapshot);
    const bool reboots = Core::hasVerb(VerbKind::RebootNode, snapshot);
    QList<InspectorAction> buttons;
    for (const VerbKind kind :
         {isDrained ? VerbKind::EndMaintenance : VerbKind::Maintenance,
          reboots ? VerbKind::RebootNode : VerbKind::ShutDownNode, VerbKind::Fence}) {
        if (!Core::hasVerb(kind, snapshot))
            continue;
        const QString name = MenuEntries::name({.kind = kind}, cluster.view);
        const bool isShortened
            = kind == VerbKind::Maintenance && !Core::usesResourceTerms(snapshot);
        buttons << InspectorAction{isShortened ? tr("Maintenance…") : name, name,
                                   m_center.unavailabilityReason(cluster.name),
                                   [this, kind, node] { presentPlan(kind, node); }};
    }
    return buttons;
}

QList<InspectorAction> ActionMenus::inspectorActionsFor(const Subject &subject,
                                                        const OpenCluster &cluster)
{
    QList<InspectorAction> buttons;
    if (isDataSubject(subject) && needsSplitBrainAssistant(cluster.view))
        buttons << InspectorAction{tr("Repair…"), tr("Repair a split brain…"),
                                   repairDisabledReason(), [this] { openSplitBrain(); }};
    if (const std::optional<ActionId> id = replacementFor(subject, cluster.view))
        buttons << replaceAction(*id);
    for (const MainOffer &main : mainOffers(subject, cluster.view, m_plans))
        buttons << InspectorAction{main.name, tr("%1…").arg(Core::rendered(main.offer.plan.title)),
                                   disabledReason(main.offer),
                                   [this, planner = main.offer.planner] { presentPlan(planner); }};
    return buttons;
}

QList<PaletteEntry> ActionMenus::paletteEntries(const QList<ActionOffer> &planned, QObject *parent)
{
    const OpenCluster *cluster = m_clusters.current();
    if (!cluster)
        return {};
    QList<PaletteEntry> entries;
    for (const ActionOffer &offer : planned)
        entries << PaletteEntry{actionOf(offer, parent), searchNamesOf(offer)};
    for (const Core::GuestView &guest :
         hasRecipes(cluster->view) ? cluster->view.guests : QList<Core::GuestView>())
        entries << PaletteEntry{makeHaRecipeAction(guest, parent),
                                namesInAllLanguages(haToggleLabel(guest))};
    for (const ToolOffer &offer : m_machines.allOffers())
        entries << PaletteEntry{actionOf(offer, parent), namesInAllLanguages(offer.title)};
    QStringList faults; // avoids duplicates, because links can share a cable
    for (const FaultOffer &offer : faultOffers()) {
        if (!faults.contains(offer.title))
            entries << PaletteEntry{actionOf(offer, parent), {offer.title}};
        faults << offer.title;
    }
    return entries;
}

// ---- requests

QString ActionMenus::disabledReason(const ActionOffer &offer) const
{
    const QString never = m_center.unavailabilityReason(m_clusters.currentName());
    return never.isEmpty() ? Gui::disabledReason(offer) : never;
}

QString ActionMenus::disabledReason(VerbKind kind, const Subject &subject)
{
    const QString never = m_center.unavailabilityReason(m_clusters.currentName());
    if (!never.isEmpty())
        return never;
    if (const auto matchingOffer = m_plans.offerOf(kind, subject, m_clusters.current()->view))
        return Gui::disabledReason(*matchingOffer);
    return kind == VerbKind::Migrate ? tr("Select a guest first.") : tr("Select a node first.");
}

void ActionMenus::presentPlan(const Core::Planner &planner)
{
    m_center.presentPlan(m_clusters.currentName(), planner);
}

void ActionMenus::presentPlan(VerbKind kind, const Subject &subject)
{
    const OpenCluster *cluster = m_clusters.current();
    if (const auto matchingOffer = cluster ? offerOf(kind, subject, cluster->view) : std::nullopt)
        presentPlan(matchingOffer->planner);
}

void ActionMenus::openRemedyPlan(const Core::Problem &problem)
{
    if (problem.remedy == Core::Remedy::RepairSplitBrain)
        return openSplitBrain();
    const OpenCluster *cluster = m_clusters.current();
    if (const auto fix = cluster ? Core::fixOf(problem, *cluster->view.snapshot) : std::nullopt)
        presentPlan(remedyOffer(*fix, cluster->view).planner);
}

void ActionMenus::moveGuest(int guest, const Core::NodeName &target)
{
    if (const OpenCluster *cluster = m_clusters.current())
        presentPlan(moveOffer(guest, target, cluster->view).planner);
}

// ---- the split-brain assistant

QString ActionMenus::repairDisabledReason()
{
    const OpenCluster *cluster = m_clusters.current();
    if (!cluster)
        return OpenClusters::noClusterMessage();
    m_repairs.loadAuditEntries(m_journal.entries());
    return cluster->view.apart.isEmpty() && !needsSplitBrainAssistant(cluster->view)
            && m_repairs.unfinished(cluster->name, *cluster->view.snapshot).isEmpty()
        ? tr("No disconnected DRBD resource was found.")
        : QString();
}

void ActionMenus::openSplitBrain()
{
    const OpenCluster *cluster = m_clusters.current();
    if (!cluster)
        return;
    if (m_splitBrain && m_splitBrain->isVisible()) { // a closed dialog awaits deletion
        m_splitBrain->raise();
        return m_splitBrain->activateWindow();
    }
    auto *dialog = new SplitBrainDialog(m_theme, *cluster->source, &m_window);
    dialog->setMemory(m_repairs, cluster->name);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    const auto plan = [this, dialog, name = cluster->name](const Core::Planner &planner) {
        m_center.presentPlan(name, planner);
        m_center.host().suspend(*dialog);
    };
    connect(dialog, &SplitBrainDialog::newPlanRequested, &m_center, plan);
    connect(dialog, &SplitBrainDialog::repairPlanRequested, &m_center,
            [this, plan, name = cluster->name](const Core::RepairRequest &request) {
                plan(m_repairs.planner(name, request));
            });
    closeSplitBrain(); // it may be hidden behind a sheet
    m_splitBrain = dialog;
    dialog->show();
}

void ActionMenus::closeSplitBrain()
{
    if (m_splitBrain)
        m_splitBrain->close();
}
} // namespace Gui
