// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/drbd/drbdplan.h"

#include "core/action/drbd/drbddraft.h"
#include "core/action/drbd/drbdplandisk.h"
#include "core/action/drbd/drbdplanlink.h"
#include "core/action/drbd/drbdplanrate.h"
#include "core/action/drbd/drbdplanrole.h"
#include "core/action/drbd/drbdplansync.h"
#include "core/action/steps/expectations.h"
#include "core/action/steps/verbtable.h"

namespace Core
{
namespace
{
struct DrbdVerbPlanner {
    VerbKind kind;
    const char *title; // %1 the resource, %2 the node
    void (*plan)(DrbdDraft &);
    bool ofVolumes = true; // false for connections and roles, which apply to the whole resource
};
constexpr DrbdVerbPlanner planners[]{
    {VerbKind::Connect, QT_TRANSLATE_NOOP("Core", "Connect %1 on %2"), planConnect, false},
    {VerbKind::Disconnect, QT_TRANSLATE_NOOP("Core", "Disconnect %1 on %2"), planDisconnect, false},
    {VerbKind::PauseSync, QT_TRANSLATE_NOOP("Core", "Pause the resync of %1 on %2"),
     planPauseOrResume},
    {VerbKind::ResumeSync, QT_TRANSLATE_NOOP("Core", "Resume the resync of %1 on %2"),
     planPauseOrResume},
    {VerbKind::Verify, QT_TRANSLATE_NOOP("Core", "Verify %1 from %2"), planVerify},
    {VerbKind::Repair, QT_TRANSLATE_NOOP("Core", "Repair the differing blocks of %1 on %2"),
     planRepair, false},
    {VerbKind::Invalidate, QT_TRANSLATE_NOOP("Core", "Invalidate the copy of %1 on %2"),
     planInvalidate},
    {VerbKind::Primary, QT_TRANSLATE_NOOP("Core", "Make %1 Primary on %2"), planPrimary, false},
    {VerbKind::Secondary, QT_TRANSLATE_NOOP("Core", "Make %1 Secondary on %2"), planSecondary,
     false},
    {VerbKind::Attach, QT_TRANSLATE_NOOP("Core", "Attach the disk of %1 on %2"), planAttach},
    {VerbKind::Detach, QT_TRANSLATE_NOOP("Core", "Detach the disk of %1 on %2"), planDetach},
    {VerbKind::Adjust, QT_TRANSLATE_NOOP("Core", "Apply the configuration of %1 on %2"), planAdjust,
     false},
    {VerbKind::SetRate, QT_TRANSLATE_NOOP("Core", "Set the resync rate of %1"), planSetRate},
};

// The title includes the rate, because a menu offers several.
Message rateTitle(const Verb &verb)
{
    return verb.rate.bytesPerSecond > 0
        ? Message::tr("Set the resync rate of %1 to %2", {verb.resource.text(), verb.rate})
        : Message::tr("Restore the configured resync rate of %1", {verb.resource.text()});
}
} // namespace

bool isDrbdPlanVerb(VerbKind kind)
{
    return rowOf(kind, planners);
}

ActionPlan planDrbd(const Verb &verb, const ClusterSnapshot &snapshot)
{
    DrbdDraft draft{{verb, snapshot, planFor(verb, snapshot)},
                    pairOf(snapshot, verb.node, verb.resource)};
    draft.evidence = draft.pair.evidence();
    draft.plan.touches = {verb.node};
    if (!draft.peer().isEmpty())
        draft.plan.touches << draft.peer();
    const DrbdVerbPlanner &planner = *rowOf(verb.kind, planners);
    draft.plan.title = verb.kind == VerbKind::SetRate
        ? rateTitle(verb)
        : message(planner.title, {verb.resource.text(), verb.node.text()});
    if (!draft.pair.trouble.isEmpty()) {
        draft.find(Severity::Blocker, "drbd.unknown", draft.pair.trouble);
        return draft.plan;
    }
    if (!planner.ofVolumes && withoutVolume(verb.resource) != verb.resource) {
        draft.block("drbd.volume",
                    Message::tr("This action affects all volumes of %1. Run it on %1",
                                {withoutVolume(verb.resource).text()}));
        return draft.plan;
    }
    draft.use = resourceUseOf(snapshot, draft.pair);
    planner.plan(draft);
    return draft.plan;
}

} // namespace Core
