// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/actionmenus.h"

#include "core/model/clusterkind.h"
#include "gui/actions/actioncenter.h"
#include "gui/actions/journalmodel.h"
#include "gui/actions/mainoffers.h"
#include "gui/replication/splitbraindialog.h"

#include <QMenu>

namespace Gui
{
using Core::VerbKind;

namespace
{
// They change cluster.conf, which clusters of today do not have.
bool hasRecipes(const ClusterView &view)
{
    return Core::kindOf(*view.snapshot).words().configuration == u"cluster.conf";
}

// About the copies: a resource, or the verdict on all of them.
bool isData(const Subject &subject)
{
    return subject.kind == SubjectKind::Resource
        || subject == Subject{SubjectKind::Verdict, QStringLiteral("data")};
}

// The submenu that the verb stands in; empty: none.
QString partOf(const Core::Verb &verb)
{
    using enum Core::VerbPlace;
    const Core::VerbPlace place = Core::entryOf(verb.kind).place;
    return place == DrbdSide
        ? ActionMenus::tr("%1 on %2").arg(verb.resource.text(), verb.node.text())
        : place == NodeServices ? ActionMenus::tr("Cluster services")
        : place == WholeCluster ? ActionMenus::tr("Whole cluster")
        : place == Power        ? ActionMenus::tr("Power (BMC)")
                                : QString();
}

// A line stands above it: another kind of action begins.
bool beginsGroup(const ActionOffer &offer)
{
    return Core::entryOf(offer.verb.kind).beginsGroup
        && offer.verb.rate == Core::Rate{} // the first of several
    && offer.plan.verb; // an override stands behind its verb
}

VerbKind verbOf(Core::Remedy remedy)
{
    return remedy == Core::Remedy::AckFence  ? VerbKind::AckFence
        : remedy == Core::Remedy::LowerVotes ? VerbKind::LowerVotes
        : remedy == Core::Remedy::PowerOn    ? VerbKind::PowerOn
                                             : VerbKind::RecoverService;
}
} // namespace

ActionMenus::ActionMenus(const Theme &theme, const OpenClusters &clusters, ActionCenter &center,
                         MachineAccess &machines, const JournalModel &journal,
                         WindowActions &actions, QWidget &window)
    : QObject(&window), m_theme(theme), m_clusters(clusters), m_center(center),
      m_machines(machines), m_journal(journal), m_actions(actions), m_window(window)
{
}

// ---- menus

void ActionMenus::fill(QMenu &menu, const Subject &subject)
{
    menu.clear();
    qDeleteAll(
        menu.findChildren<QMenu *>(QString(), Qt::FindDirectChildrenOnly)); // of the last time
    if (const OpenCluster *cluster = m_clusters.current())
        addActions(menu, subject, cluster->view);
    addTools(menu, subject);
}

void ActionMenus::open(const Subject &subject, const QPoint &at, const QList<ActionId> &more)
{
    auto *menu = new QMenu(&m_window);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setToolTipsVisible(true);
    fill(*menu, subject);
    menu->addAction(m_actions.action(ActionId::Reconnect));
    menu->addAction(m_actions.action(ActionId::CopyFacts));
    menu->addSeparator();
    for (const ActionId id : more)
        menu->addAction(m_actions.action(id));
    menu->popup(at);
}

// What is done to the thing itself, then submenus: a node's services and power, and one a side of a
// resource, since every verb of DRBD is of one side.
void ActionMenus::addActions(QMenu &menu, const Subject &subject, const ClusterView &view)
{
    QMap<QString, QMenu *> parts{{QString(), &menu}};
    bool ofResource = false;
    for (const ActionOffer &offer : offersFor(subject, view)) {
        const QString part = partOf(offer.verb);
        ofResource = ofResource || !offer.verb.resource.isEmpty();
        if (!parts.contains(part)) {
            if (parts.size() == 1)
                menu.addSeparator();
            parts.insert(part, menu.addMenu(part));
            parts[part]->setToolTipsVisible(true);
        }
        if (beginsGroup(offer))
            parts[part]->addSeparator();
        parts[part]->addAction(actionOf(offer, parts[part]));
    }
    const Core::GuestView *guest
        = subject.kind == SubjectKind::Guest ? guestOf(view, subject.id.toInt()) : nullptr;
    if (guest && hasRecipes(view)) {
        menu.addSeparator();
        menu.addAction(recipeOf(*guest, &menu));
    }
    if (ofResource || isData(subject))
        menu.addAction(m_actions.action(ActionId::SplitBrain));
    menu.addSeparator();
}

void ActionMenus::addTools(QMenu &menu, const Subject &subject)
{
    const QList<ToolOffer> offers = m_machines.offersFor(subject);
    if (offers.isEmpty())
        return;
    QMenu *here = menu.addMenu(tr("Console, &logs, terminal"));
    here->setObjectName(QStringLiteral("machineTools"));
    here->setToolTipsVisible(true);
    for (const ToolOffer &offer : offers)
        here->addAction(actionOf(offer, here));
    menu.addSeparator();
}

QAction *ActionMenus::actionOf(const QString &text, const QString &whyNot, QObject *parent,
                               const std::function<void()> &run)
{
    auto *action = new QAction(text, parent);
    action->setEnabled(whyNot.isEmpty());
    action->setToolTip(whyNot.isEmpty() ? text : whyNot);
    connect(action, &QAction::triggered, this, run);
    return action;
}

QAction *ActionMenus::actionOf(const ActionOffer &offer, QObject *parent)
{
    return actionOf(tr("%1…").arg(Core::rendered(offer.plan.title)), whyNot(offer), parent,
                    [this, planner = offer.planner] { ask(planner); });
}

QAction *ActionMenus::actionOf(const ToolOffer &offer, QObject *parent)
{
    return actionOf(Core::rendered(offer.title), offer.whyNot, parent, offer.open);
}

// What is asked of a guest is a change of cluster.conf: its recipe, with what it changes.
QAction *ActionMenus::recipeOf(const Core::GuestView &guest, QObject *parent)
{
    const bool readable = m_clusters.current()->source->confReader();
    return actionOf(
        tr("%1…").arg(Core::rendered(haWishOf(guest))),
        readable ? QString() : OpenClusters::whyRecorded(), parent,
        [this, id = guest.id, under = !guest.highlyAvailable] { emit recipeWanted(id, under); });
}

// ---- the same as buttons and in the palette

void ActionMenus::fill(Inspector &inspector, const Subject &subject)
{
    const OpenCluster *cluster = m_clusters.current();
    inspector.setActions(cluster ? buttonsOf(subject, *cluster) : QList<InspectorAction>(),
                         isData(subject) || subject.kind == SubjectKind::Machine
                             || subject.kind == SubjectKind::Guest);
}

// Planned on each picture, and not each second.
QList<InspectorAction> ActionMenus::buttonsOf(const Subject &subject, const OpenCluster &cluster)
{
    QList<InspectorAction> buttons;
    if (isData(subject) && needsAssistant(cluster.view))
        buttons << InspectorAction{tr("Repair…"), tr("Repair a split brain…"), whyNoSplitBrain(),
                                   [this] { openSplitBrain(); }};
    for (const MainOffer &main : mainOffers(subject, cluster.view))
        buttons << InspectorAction{main.name, tr("%1…").arg(Core::rendered(main.offer.plan.title)),
                                   whyNot(main.offer),
                                   [this, planner = main.offer.planner] { ask(planner); }};
    return buttons;
}

QList<PaletteEntry> ActionMenus::paletteEntries(QObject *parent)
{
    const OpenCluster *cluster = m_clusters.current();
    if (!cluster)
        return {};
    QList<PaletteEntry> entries;
    for (const ActionOffer &offer : allOffers(cluster->view))
        entries << PaletteEntry{actionOf(offer, parent), namesInAllLanguages(offer.plan.title)};
    for (const Core::GuestView &guest :
         hasRecipes(cluster->view) ? cluster->view.guests : QList<Core::GuestView>())
        entries << PaletteEntry{recipeOf(guest, parent), namesInAllLanguages(haWishOf(guest))};
    for (const ToolOffer &offer : m_machines.allOffers())
        entries << PaletteEntry{actionOf(offer, parent), namesInAllLanguages(offer.title)};
    return entries;
}

// ---- asking

QString ActionMenus::whyNot(const ActionOffer &offer) const
{
    const QString never = m_center.whyNever(m_clusters.currentName());
    return never.isEmpty() ? Gui::whyNot(offer) : never;
}

QString ActionMenus::whyNot(VerbKind kind, const Subject &subject) const
{
    const QString never = m_center.whyNever(m_clusters.currentName());
    if (!never.isEmpty())
        return never;
    if (const auto wanted = offerOf(kind, subject, m_clusters.current()->view))
        return Gui::whyNot(*wanted);
    return kind == VerbKind::Migrate ? tr("Select a guest first.") : tr("Select a node first.");
}

void ActionMenus::ask(const Core::Planner &planner)
{
    m_center.ask(m_clusters.currentName(), planner);
}

void ActionMenus::ask(VerbKind kind, const Subject &subject)
{
    const OpenCluster *cluster = m_clusters.current();
    if (const auto wanted = cluster ? offerOf(kind, subject, cluster->view) : std::nullopt)
        ask(wanted->planner);
}

void ActionMenus::askRemedy(const Core::Incident &incident)
{
    if (incident.remedy == Core::Remedy::RepairSplitBrain)
        return openSplitBrain();
    ask(verbOf(incident.remedy),
        incident.guest > 0 ? guestSubject(incident.guest) : machineSubject(incident.node));
}

void ActionMenus::moveGuest(int guest, const Core::NodeName &target)
{
    if (const OpenCluster *cluster = m_clusters.current())
        ask(moveOffer(guest, target, cluster->view).planner);
}

// ---- the split-brain assistant

QString ActionMenus::whyNoSplitBrain()
{
    const OpenCluster *cluster = m_clusters.current();
    if (!cluster)
        return OpenClusters::whyNone();
    m_repairs.take(m_journal.entries());
    return cluster->view.apart.isEmpty() && !needsAssistant(cluster->view)
            && m_repairs.unfinished(cluster->name, *cluster->view.snapshot).isEmpty()
        ? tr("Every resource whose state is known is connected.")
        : QString();
}

void ActionMenus::openSplitBrain()
{
    const OpenCluster *cluster = m_clusters.current();
    if (!cluster)
        return;
    if (m_splitBrain && m_splitBrain->isVisible()) { // a closed one goes in the next turn
        m_splitBrain->raise();
        return m_splitBrain->activateWindow();
    }
    auto *dialog = new SplitBrainDialog(m_theme, *cluster->source, &m_window);
    dialog->setMemory(m_repairs, cluster->name);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &SplitBrainDialog::repairWanted, &m_center,
            [this, name = cluster->name](const Core::RepairRequest &request) {
                m_center.ask(name, m_repairs.planner(name, request));
            });
    connect(dialog, &SplitBrainDialog::planWanted, &m_center,
            [this, name = cluster->name](const Core::Planner &planner) {
                m_center.ask(name, planner);
            });
    m_splitBrain = dialog;
    dialog->show();
}

void ActionMenus::closeSplitBrain()
{
    if (m_splitBrain)
        m_splitBrain->close();
}
} // namespace Gui
