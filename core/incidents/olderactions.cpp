// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/olderactions.h"

#include "core/plan/verbs.h"

namespace Core
{
namespace
{
ExpectedEffects effectsOfOlderVerb(const Verb &verb)
{
    using enum VerbKind;
    const auto isOneOf
        = [&verb](const QList<VerbKind> &kinds) { return kinds.contains(verb.kind); };
    const QString node = verb.node.text();
    ExpectedEffects effects = declaredEffects(verb);
    if (isOneOf({StopBoth, ColdStart}))
        effects << clusterStopEffect();
    else if (isOneOf({Fence, PowerOff, PowerSoft, Maintenance, LeaveCluster, ShutDownNode}))
        effects << nodeAbsenceEffect(node, EffectEnd::Lasting) << nodeFenceEffect(node);
    else if (isOneOf({PowerCycle, PowerReset, RestartDaemons, RebootNode, DrillPowerLoss,
                      DrillNetworkLoss}))
        effects << nodeAbsenceEffect(node, EffectEnd::AfterAction) << nodeFenceEffect(node);
    else if (verb.kind == UpdateNodes)
        effects << nodeAbsenceEffect({}, EffectEnd::WithAction);
    if (verb.vmid != 0)
        effects << ExpectedEffect{.codes = {QStringLiteral("guest.down")}, .guests = verb.guests()};
    return effects;
}

JobIntent intentOfOlderStage(const Message &title)
{
    JobIntent intent{.kind = JobKind::Setup, .effects = {setupEffect()}};
    intent.formsCluster = title == Message::tr("Start the cluster on both nodes")
        || title == Message::tr("Form a cluster of %1 and %2", title.args)
        || title == Message::tr("Create the cluster %1", title.args);
    const bool isFenceTest = title == Message::tr("Test fencing of %1", title.args)
        || title == Message::tr("Test the outlet of %1", title.args);
    const QString *node
        = title.args.isEmpty() ? nullptr : std::get_if<QString>(&title.args.first());
    if (isFenceTest && node)
        intent.effects << nodeAbsenceEffect(*node, EffectEnd::AfterAction)
                       << nodeFenceEffect(*node);
    return intent;
}
} // namespace

JobIntent intentOf(const JournalEntry &action)
{
    if (action.job)
        return *action.job;
    if (action.userRequest.isEmpty())
        return intentOfOlderStage(action.title);
    const std::optional<Verb> verb = requestFromJson(action.userRequest);
    return {.effects = verb ? effectsOfOlderVerb(*verb) : ExpectedEffects()};
}
} // namespace Core
