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
    {VerbKind::Identify, QT_TRANSLATE_NOOP("Core", "The locator LED of %1 will be turned on.")},
    {VerbKind::PowerOn, QT_TRANSLATE_NOOP("Core", "%1 will be powered on.")},
    {VerbKind::AckFence, QT_TRANSLATE_NOOP("Core", "The cluster will treat %1 as fenced.")},
    {VerbKind::LowerVotes, QT_TRANSLATE_NOOP("Core", "%1 will get quorum on its own.")},
    {VerbKind::RestoreVotes, QT_TRANSLATE_NOOP("Core", "The normal votes will apply again on %1.")},
    {VerbKind::RestartDaemons,
     QT_TRANSLATE_NOOP("Core", "The daemons with a pending change will restart on %1.")},
    {VerbKind::DisarmHa, QT_TRANSLATE_NOOP("Core", "Fencing and failover will be suspended.")},
    {VerbKind::ArmHa, QT_TRANSLATE_NOOP("Core", "Fencing and failover will resume.")},
    {VerbKind::RefreshPackages,
     QT_TRANSLATE_NOOP("Core",
                       "Both nodes will download their package lists. Nothing will be installed.")},
    {VerbKind::AbandonUpdate,
     QT_TRANSLATE_NOOP("Core", "The record of the unfinished update will be removed.")},
    {VerbKind::DrillQuorumLoss,
     QT_TRANSLATE_NOOP("Core", "Both nodes will lose the quorum server for a short time.")},
    {VerbKind::ActivateConfig,
     QT_TRANSLATE_NOOP("Core", "The new configuration will replace the current one.")},
    {VerbKind::Replicate, QT_TRANSLATE_NOOP("Core", "The replica of %3 will be updated now.")},
    {VerbKind::PauseReplication,
     QT_TRANSLATE_NOOP("Core", "The jobs that would erase newer writes on %1 will be paused.")},
    {VerbKind::DiscardWrites, QT_TRANSLATE_NOOP("Core", "The saved copy will be deleted.")},
    {VerbKind::ReplaceDisk,
     QT_TRANSLATE_NOOP("Core", "A blank disk will replace the failed one. Guests keep running.")},
    {VerbKind::StopGuest, QT_TRANSLATE_NOOP("Core", "%3 will stop at once, without a shutdown.")},
    {VerbKind::ResetGuest,
     QT_TRANSLATE_NOOP("Core", "%3 will restart at once, without a shutdown.")},
    {VerbKind::FreezeService, QT_TRANSLATE_NOOP("Core", "HA will no longer recover %3.")},
    {VerbKind::ReleaseGuest, QT_TRANSLATE_NOOP("Core", "HA will no longer recover %3.")},
    {VerbKind::UnprotectGuest, QT_TRANSLATE_NOOP("Core", "HA will no longer recover %3.")},
    {VerbKind::ThawService, QT_TRANSLATE_NOOP("Core", "HA will manage %3 again.")},
    {VerbKind::RecoverService, QT_TRANSLATE_NOOP("Core", "The failure of %3 will be cleared.")},
    {VerbKind::ClearBans,
     QT_TRANSLATE_NOOP("Core", "The move and ban constraints of %3 will be removed.")},
    {VerbKind::ManageGuest, QT_TRANSLATE_NOOP("Core", "HA will take control of %3.")},
    {VerbKind::ProtectGuest,
     QT_TRANSLATE_NOOP("Core",
                       "Local disks will be replicated first, then HA will take control of %3.")},
    {VerbKind::Connect, QT_TRANSLATE_NOOP("Core", "%1 will reconnect %2 to its peer.")},
    {VerbKind::Disconnect, QT_TRANSLATE_NOOP("Core", "The replication of %2 will stop.")},
    {VerbKind::PauseSync, QT_TRANSLATE_NOOP("Core", "The resync of %2 will be paused.")},
    {VerbKind::ResumeSync, QT_TRANSLATE_NOOP("Core", "The resync of %2 will resume.")},
    {VerbKind::Verify, QT_TRANSLATE_NOOP("Core", "The two copies of %2 will be compared.")},
    {VerbKind::Primary, QT_TRANSLATE_NOOP("Core", "%2 will become Primary on %1.")},
    {VerbKind::Secondary, QT_TRANSLATE_NOOP("Core", "%2 will become Secondary on %1.")},
    {VerbKind::Attach, QT_TRANSLATE_NOOP("Core", "%1 will use its own disk for %2 again.")},
    {VerbKind::Detach, QT_TRANSLATE_NOOP("Core", "%1 will stop using its own disk for %2.")},
    {VerbKind::Adjust, QT_TRANSLATE_NOOP("Core", "%1 will apply the configuration files of %2.")},
    {VerbKind::Invalidate,
     QT_TRANSLATE_NOOP("Core", "The copy of %2 on %1 will be discarded and resynced.")},
    {VerbKind::SetRate, QT_TRANSLATE_NOOP("Core", "The resync rate of %2 will change.")},
    {VerbKind::Repair,
     QT_TRANSLATE_NOOP("Core", "The repair will bring the two copies of %2 back in sync.")},
    {VerbKind::DropCopy, QT_TRANSLATE_NOOP("Core", "The saved copy will be deleted.")},
    {VerbKind::AcknowledgeLoss,
     QT_TRANSLATE_NOOP("Core", "The loss will be acknowledged. No data will change.")},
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
        return Message::tr("The power of %1 will be cut.", {verb.node.text()});
    if (verb.kind == PowerReset || verb.kind == DrillPowerLoss)
        return Message::tr("%1 will stop at once, without a shutdown.", {verb.node.text()});
    if (verb.kind == DrillNetworkLoss)
        return Message::tr("%1 will lose its network, and then be fenced.", {verb.node.text()});
    return {};
}

Message overwriteText(const ActionPlan &plan, const Verb &verb)
{
    // A plan that only finishes a repair does not have the "splitbrain.final" warning.
    if (firstWith(plan.findings, &Finding::id, QStringLiteral("splitbrain.final")))
        return Message::tr("The copy of %1 on %2 will be overwritten.",
                           {verb.resource.text(), verb.node.text()});
    if (verb.kind == VerbKind::RestoreCopy)
        return Message::tr("The copy saved from %1 will replace the current data.",
                           {verb.node.text()});
    return {};
}

Message nodeChangeText(const NodeName &node, NodeChange change, const ClusterSnapshot &snapshot)
{
    switch (change) {
    case NodeChange::Unpredicted:
        return Message::tr("%1 will stop.", {node.text()});
    case NodeChange::Leaves:
        return isListedAsMember(node, snapshot)
            ? Message::tr("%1 will leave the cluster.", {node.text()})
            : Message::tr("%1 will stay out of the cluster.", {node.text()});
    case NodeChange::Joins:
        return isListedAsMember(node, snapshot)
            ? Message::tr("%1 will leave the cluster, then rejoin it.", {node.text()})
            : Message::tr("%1 will join the cluster.", {node.text()});
    case NodeChange::StopsServing:
        return Message::tr("HA will no longer use %1.", {node.text()});
    case NodeChange::ServesAgain:
        return Message::tr("HA will be able to use %1 again.", {node.text()});
    }
    return {};
}
} // namespace

Message planSummaryOf(const ActionPlan &plan, const ClusterSnapshot &snapshot)
{
    if (!plan.verb || plan.blocked())
        return {};
    // Without a peer that reports it, the node's return is not predicted.
    if (plan.verb->kind == VerbKind::PowerOn
        && plan.changes.nodes.value(plan.verb->node, NodeChange::Joins) == NodeChange::Unpredicted)
        return Message::tr("%1 will be powered on.", {plan.verb->node.text()});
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
