// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/prediction/restartcheck.h"

#include "core/model/health/verdicts.h"
#include "core/model/prediction/takeover.h"

namespace Core
{
namespace
{
Requirement requirementFromCheck(RequirementKind kind, const Consequence &answer)
{
    RequirementState state = RequirementState::NotMet;
    if (answer.state == VerdictState::Ok)
        state = RequirementState::Met;
    else if (answer.state == VerdictState::Unknown)
        state = RequirementState::Unchecked;
    return {kind, state, answer.text, answer.evidence};
}

Requirement requirementFromCheck(RequirementKind kind, const GuestFate &answer)
{
    RequirementState state = RequirementState::NotMet;
    if (answer.fate == Fate::Restarts)
        state = RequirementState::Met;
    else if (answer.fate == Fate::Unknown)
        state = RequirementState::Unchecked;
    return {kind, state, answer.why, answer.evidence, answer.steps};
}

GuestFate guestOutcomeFromCheck(const Consequence &answer)
{
    Fate fate = Fate::StaysDown;
    if (answer.state == VerdictState::Ok)
        fate = Fate::Restarts;
    else if (answer.state == VerdictState::Unknown)
        fate = Fate::Unknown;
    return {.fate = fate, .why = answer.text, .rule = answer.rule, .evidence = answer.evidence};
}

const GuestFate &worseOutcome(const GuestFate &first, const GuestFate &second)
{
    return second.fate > first.fate ? second : first;
}

// Nothing starts before the lost node is fenced, so this outranks the guest's own requirements.
GuestFate outcomeAfterFencing(GuestFate fate, const SurvivorChecks &survivor, const NodeName &lost)
{
    if (!survivor.requiresFencing || fate.fate == Fate::StaysDown)
        return fate;
    if (survivor.fencing.state == VerdictState::Warning) {
        fate.fate = Fate::StaysDown;
        fate.why = Message::tr("down until %1 is confirmed off", {lost.text()});
        fate.rule = QStringLiteral("rule 7");
    } else if (survivor.fencing.state == VerdictState::Unknown && fate.fate == Fate::Restarts) {
        fate.fate = Fate::Unknown;
        fate.why = Message::tr("fencing of %1 is not verified", {lost.text()});
        fate.rule = QStringLiteral("rule 7");
    }
    return fate;
}
} // namespace

GuestFate predictRestart(const GuestRestart &restart, const SurvivorChecks &survivor)
{
    const ClusterKind &kind = kindOf(restart.snapshot);
    GuestFate placement = kind.recovery(restart.guest, restart.to, restart.snapshot);
    if (placement.fate == Fate::Restarts)
        placement.why = Message::tr("the placement rules allow %1", {restart.to.text()});
    GuestFate storage = kind.storage(restart);
    if (const std::optional<GuestFate> unserved = restart.takeover.effectOfServerLossOn(
            restart.guest, peerOf(restart.snapshot, restart.to)))
        storage = worseOutcome(storage, *unserved);
    const GuestFate network = kind.network(restart);

    GuestFate fate = placement;
    if (placement.fate != Fate::Unprotected) {
        fate = worseOutcome(placement, guestOutcomeFromCheck(survivor.haManager));
        // A guest that is not started cannot start on old data.
        if (fate.fate == Fate::Restarts) {
            fate = worseOutcome(storage, network);
            for (const auto &evidence :
                 {placement.evidence, survivor.haManager.evidence, network.evidence})
                addEvidence(fate.evidence, evidence);
        }
        fate = outcomeAfterFencing(fate, survivor, peerOf(restart.snapshot, restart.to));
        if (fate.fate == Fate::Restarts)
            fate = worseOutcome(fate, guestOutcomeFromCheck(survivor.quorum));
    }
    fate.id = restart.guest.id;
    fate.name = longGuestName(restart.guest.id, restart.guest.name);
    if (fate.fate == Fate::Restarts || fate.fate == Fate::RestartsOnOldData)
        fate.to = restart.to;
    fate.requirements = {requirementFromCheck(RequirementKind::Quorum, survivor.quorum),
                         requirementFromCheck(RequirementKind::HaManager, survivor.haManager),
                         requirementFromCheck(RequirementKind::Fencing, survivor.fencing),
                         requirementFromCheck(RequirementKind::Placement, placement),
                         requirementFromCheck(RequirementKind::Storage, storage),
                         requirementFromCheck(RequirementKind::Network, network),
                         requirementFromCheck(RequirementKind::Memory, survivor.memory)};
    return fate;
}
} // namespace Core
