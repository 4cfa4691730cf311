// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/verbs/planlead.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/membership.h"

namespace Core
{
namespace
{
struct VerbLead {
    VerbKind kind;
    const char *text; // %1: the node; %2: the DRBD resource; %3: the guests, as in the title
};

// Summaries for the verbs that change neither a node's state nor a guest's location.
constexpr VerbLead verbLeads[] = {
    {VerbKind::Identify, QT_TRANSLATE_NOOP("Core", "The locator LED of %1 is turned on.")},
    {VerbKind::PowerOn, QT_TRANSLATE_NOOP("Core", "%1 is powered on.")},
    {VerbKind::AckFence, QT_TRANSLATE_NOOP("Core", "The cluster treats %1 as fenced.")},
    {VerbKind::LowerVotes, QT_TRANSLATE_NOOP("Core", "%1 gets quorum on its own.")},
    {VerbKind::RestoreVotes, QT_TRANSLATE_NOOP("Core", "The normal votes apply again on %1.")},
    {VerbKind::RestartDaemons,
     QT_TRANSLATE_NOOP("Core", "The daemons with a pending change restart on %1.")},
    {VerbKind::DisarmHa, QT_TRANSLATE_NOOP("Core", "Fencing and failover are suspended.")},
    {VerbKind::ArmHa, QT_TRANSLATE_NOOP("Core", "Fencing and failover resume.")},
    {VerbKind::RefreshPackages,
     QT_TRANSLATE_NOOP("Core", "Both nodes download their package lists. Nothing is installed.")},
    {VerbKind::AbandonUpdate,
     QT_TRANSLATE_NOOP("Core", "The record of the unfinished update is removed.")},
    {VerbKind::DrillQuorumLoss,
     QT_TRANSLATE_NOOP("Core", "Both nodes lose the quorum server for a short time.")},
    {VerbKind::ActivateConfig,
     QT_TRANSLATE_NOOP("Core", "The new configuration replaces the current one.")},
    {VerbKind::Replicate, QT_TRANSLATE_NOOP("Core", "The replica of %3 is updated now.")},
    {VerbKind::StopGuest, QT_TRANSLATE_NOOP("Core", "%3 stops at once, without a shutdown.")},
    {VerbKind::ResetGuest, QT_TRANSLATE_NOOP("Core", "%3 restarts at once, without a shutdown.")},
    {VerbKind::FreezeService, QT_TRANSLATE_NOOP("Core", "HA no longer recovers %3.")},
    {VerbKind::ReleaseGuest, QT_TRANSLATE_NOOP("Core", "HA no longer recovers %3.")},
    {VerbKind::UnprotectGuest, QT_TRANSLATE_NOOP("Core", "HA no longer recovers %3.")},
    {VerbKind::ThawService, QT_TRANSLATE_NOOP("Core", "HA manages %3 again.")},
    {VerbKind::RecoverService, QT_TRANSLATE_NOOP("Core", "The failure of %3 is cleared.")},
    {VerbKind::ClearBans,
     QT_TRANSLATE_NOOP("Core", "The move and ban constraints of %3 are removed.")},
    {VerbKind::ManageGuest, QT_TRANSLATE_NOOP("Core", "HA takes control of %3.")},
    {VerbKind::ProtectGuest,
     QT_TRANSLATE_NOOP("Core", "Local disks are replicated first, then HA takes control of %3.")},
    {VerbKind::Connect, QT_TRANSLATE_NOOP("Core", "%1 reconnects %2 to its peer.")},
    {VerbKind::Disconnect, QT_TRANSLATE_NOOP("Core", "The replication of %2 stops.")},
    {VerbKind::PauseSync, QT_TRANSLATE_NOOP("Core", "The resync of %2 is paused.")},
    {VerbKind::ResumeSync, QT_TRANSLATE_NOOP("Core", "The resync of %2 resumes.")},
    {VerbKind::Verify, QT_TRANSLATE_NOOP("Core", "The two copies of %2 are compared.")},
    {VerbKind::Primary, QT_TRANSLATE_NOOP("Core", "%2 becomes Primary on %1.")},
    {VerbKind::Secondary, QT_TRANSLATE_NOOP("Core", "%2 becomes Secondary on %1.")},
    {VerbKind::Attach, QT_TRANSLATE_NOOP("Core", "%1 uses its own disk for %2 again.")},
    {VerbKind::Detach, QT_TRANSLATE_NOOP("Core", "%1 stops using its own disk for %2.")},
    {VerbKind::Adjust, QT_TRANSLATE_NOOP("Core", "%1 applies the configuration files of %2.")},
    {VerbKind::Invalidate,
     QT_TRANSLATE_NOOP("Core", "The copy of %2 on %1 is discarded and resynced.")},
    {VerbKind::SetRate, QT_TRANSLATE_NOOP("Core", "The resync rate of %2 changes.")},
    {VerbKind::Repair,
     QT_TRANSLATE_NOOP("Core", "The repair brings the two copies of %2 back in sync.")},
    {VerbKind::DropCopy, QT_TRANSLATE_NOOP("Core", "The saved copy is deleted.")},
    {VerbKind::AcknowledgeLoss,
     QT_TRANSLATE_NOOP("Core", "The loss is acknowledged. No data changes.")},
};

Message verbSummaryText(const ActionPlan &plan, const Verb &verb)
{
    for (const VerbLead &lead : verbLeads) {
        if (lead.kind == verb.kind)
            return message(lead.text,
                           {verb.node.text(), verb.resource.text(), plan.title.args.value(0)});
    }
    return {};
}

// Empty unless the action does something abrupt that its effects do not show.
Message abruptCauseText(const Verb &verb)
{
    using enum VerbKind;
    if (verb.kind == Fence || verb.kind == PowerOff || verb.kind == PowerCycle)
        return Message::tr("The power of %1 is cut.", {verb.node.text()});
    if (verb.kind == PowerReset || verb.kind == DrillPowerLoss)
        return Message::tr("%1 stops at once, without a shutdown.", {verb.node.text()});
    if (verb.kind == DrillNetworkLoss)
        return Message::tr("%1 loses its network, and is then fenced.", {verb.node.text()});
    return {};
}

Message overwriteText(const ActionPlan &plan, const Verb &verb)
{
    // A plan that only finishes a repair does not have the "splitbrain.final" warning.
    if (firstWith(plan.findings, &Finding::id, QStringLiteral("splitbrain.final")))
        return Message::tr("The copy of %1 on %2 is overwritten.",
                           {verb.resource.text(), verb.node.text()});
    if (verb.kind == VerbKind::RestoreCopy)
        return Message::tr("The copy saved from %1 replaces the current data.", {verb.node.text()});
    return {};
}

Message nodeChangeText(const NodeName &node, NodeChange change, const ClusterSnapshot &snapshot)
{
    switch (change) {
    case NodeChange::Unpredicted:
        return Message::tr("%1 stops.", {node.text()});
    case NodeChange::Leaves:
        return isListedAsMember(node, snapshot)
            ? Message::tr("%1 leaves the cluster.", {node.text()})
            : Message::tr("%1 stays out of the cluster.", {node.text()});
    case NodeChange::Joins:
        return isListedAsMember(node, snapshot)
            ? Message::tr("%1 leaves the cluster, then rejoins it.", {node.text()})
            : Message::tr("%1 joins the cluster.", {node.text()});
    case NodeChange::StopsServing:
        return Message::tr("HA will no longer use %1.", {node.text()});
    case NodeChange::ServesAgain:
        return Message::tr("HA can use %1 again.", {node.text()});
    }
    return {};
}
} // namespace

Message planSummaryOf(const ActionPlan &plan, const ClusterSnapshot &snapshot)
{
    if (!plan.verb || plan.blocked())
        return {};
    Message lead = abruptCauseText(*plan.verb);
    if (lead.isEmpty())
        lead = overwriteText(plan, *plan.verb);
    for (auto node = plan.changes.nodes.cbegin(); node != plan.changes.nodes.cend(); ++node) {
        const Message next = nodeChangeText(node.key(), node.value(), snapshot);
        lead = lead.isEmpty() ? next : message("%1 %2", {MessageList{lead}, MessageList{next}});
    }
    return lead.isEmpty() ? verbSummaryText(plan, *plan.verb) : lead;
}
} // namespace Core
