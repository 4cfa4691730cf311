// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakermodes.h"

#include "core/action/steps/guestplan.h"
#include "core/action/steps/outageestimate.h"
#include "core/stack/corosync/hamanager.h"
#include "core/stack/pacemaker/pacemakerstack.h"
#include "core/stack/pacemaker/pacemakersteps.h"

namespace Core
{
namespace
{
Condition seesStandby(const NodeName &node, bool wanted)
{
    return [=](const ClusterSnapshot &now) -> Expected<void> {
        const std::optional<PacemakerNode> told = nodeTold(node, now);
        const QList<GuestView> left = wanted ? guestsOn(node, now) : QList<GuestView>();
        if (!left.isEmpty())
            return unseen(Message::tr("still running on %1: %2", {node.text(), namesOf(left)}));
        if (told && told->standby == wanted)
            return {};
        return unseen(Message::tr("not known: the state of %1", {node.text()}));
    };
}

Condition seesWatched(const NodeName &node)
{
    const auto isWatched = [node](const ClusterSnapshot &now) {
        const std::optional<PacemakerNode> told = nodeTold(node, now);
        return told && !told->maintenance;
    };
    return seesThat(isWatched, Message::tr("not known: the state of %1", {node.text()}));
}
} // namespace

void planEmptied(NodeDraft &draft)
{
    const std::optional<PacemakerNode> told = nodeTold(draft.node(), draft.snapshot);
    const NodeName peer = peerOf(draft.snapshot, draft.node());
    draft.askOneClick();
    const QList<GuestView> moving = guestsOn(draft.node(), draft.snapshot);
    moving.isEmpty() ? feelNothing(draft.plan) : feelResourcesMove(draft.plan);
    if (!told)
        tellNoPacemaker(draft.plan);
    else if (told->standby)
        draft.block("node.maintenance",
                    Message::tr("%1 is in maintenance already", {draft.node().text()}));
    else if (!isArmed(draft.snapshot).value_or(true))
        tellDisarmed(draft.plan);
    draft.warn("node.alone",
               Message::tr("Until it ends, %1 must not fail: nothing starts on %2",
                           {peer.text(), draft.node().text()}),
               "rule 20");
    checkNode(draft.plan, peer, draft.snapshot);
    checkArrival(draft.plan, moving, peer, draft.node().text(), draft.snapshot);
    draft.add(pacemakerStep(pacemakerNode(draft.snapshot),
                            Message::tr("Let Pacemaker empty %1", {draft.node().text()}),
                            QStringLiteral("crm_standby"),
                            {QStringLiteral("--node"), draft.node().text(),
                             QStringLiteral("--update"), QStringLiteral("on")},
                            seesStandby(draft.node(), true), pacemakerTakes));
}

// There are two: standby empties a node, and maintenance leaves alone what runs there.
void planUsedAgain(NodeDraft &draft)
{
    const std::optional<PacemakerNode> told = nodeTold(draft.node(), draft.snapshot);
    draft.askOneClick();
    feelNothing(draft.plan);
    if (!told)
        return tellNoPacemaker(draft.plan);
    const NodeName by = pacemakerNode(draft.snapshot);
    const QList<Argument> name{draft.node().text()};
    const QStringList deleted{QStringLiteral("--node"), draft.node().text(),
                              QStringLiteral("--delete")};
    if (told->maintenance)
        draft.add(pacemakerStep(
            by, Message::tr("Let Pacemaker watch what runs on %1 again", name),
            QStringLiteral("crm_attribute"),
            deleted + QStringList{QStringLiteral("--name"), QStringLiteral("maintenance")},
            seesWatched(draft.node()), pacemakerTakes));
    if (told->standby)
        draft.add(pacemakerStep(by, Message::tr("Let Pacemaker use %1 again", name),
                                QStringLiteral("crm_standby"), deleted,
                                seesStandby(draft.node(), false), pacemakerTakes));
    if (draft.plan.steps.empty())
        draft.block("node.maintenance", Message::tr("%1 is not in maintenance", name));
}

ActionPlan planWatched(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const bool arms = verb.kind == VerbKind::ArmHa;
    ActionPlan plan
        = planArmed(verb, snapshot,
                    QT_TRANSLATE_NOOP("Core",
                                      "No resource is watched then, no node fenced and nothing "
                                      "started elsewhere, until HA is armed again"));
    const NodeName by = pacemakerNode(snapshot);
    const PacemakerStatus *told = pacemakerOn(by, snapshot);
    if (!told)
        tellNoPacemaker(plan);
    for (const PacemakerNode &node : told ? told->nodes : QList<PacemakerNode>()) {
        if (arms && node.unclean)
            warn(plan, "fencing.waits",
                 Message::tr("Pacemaker fences %1 at once", {node.name.text()}), "rule 7");
    }
    if (plan.blocked())
        return plan;
    plan.steps.push_back(pacemakerStep(
        by,
        arms ? Message::tr("End the maintenance mode of Pacemaker")
             : Message::tr("Put Pacemaker into maintenance mode"),
        QStringLiteral("crm_attribute"),
        QStringList{QStringLiteral("--type"), QStringLiteral("crm_config"),
                    QStringLiteral("--name"), QStringLiteral("maintenance-mode")}
            + (arms ? QStringList{QStringLiteral("--delete")}
                    : QStringList{QStringLiteral("--update"), QStringLiteral("true")}),
        seesArmed(arms), pacemakerTakes));
    return plan;
}
} // namespace Core
