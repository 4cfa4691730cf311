// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/failoverproblems.h"

#include "core/base/shortlist.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/problemfixes.h"
#include "core/model/health/verdicts.h"
#include "core/model/prediction/designrisks.h"

#include <QSet>

#include <algorithm>

namespace Core
{
namespace
{
bool concernsOneGuest(RequirementKind kind)
{
    return kind == RequirementKind::Placement || kind == RequirementKind::Storage
        || kind == RequirementKind::Network;
}

const Requirement *unmetOwnRequirement(const GuestFate &guest)
{
    return firstOf(guest.requirements, [](const Requirement &requirement) {
        return requirement.state == RequirementState::NotMet && concernsOneGuest(requirement.kind);
    });
}

bool hasUnmetSharedRequirement(const GuestFate &guest)
{
    return std::ranges::any_of(guest.requirements, [](const Requirement &requirement) {
        return requirement.state == RequirementState::NotMet && !concernsOneGuest(requirement.kind);
    });
}

QList<RequirementKind> unmetClusterRequirements(const Prediction &prediction)
{
    QList<RequirementKind> unmet;
    if (firstWith(prediction.timeline, &Consequence::turn, Turn::LosesQuorum))
        unmet << RequirementKind::Quorum;
    if (firstWith(prediction.timeline, &Consequence::turn, Turn::NotFenced))
        unmet << RequirementKind::Fencing;
    const auto lacksManager = [](const GuestFate &guest) {
        const Requirement *manager
            = firstWith(guest.requirements, &Requirement::kind, RequirementKind::HaManager);
        return manager && manager->state == RequirementState::NotMet;
    };
    if (std::ranges::any_of(prediction.guests, lacksManager))
        unmet << RequirementKind::HaManager;
    return unmet;
}

Message stepsForRequirement(const Requirement &unmet)
{
    return unmet.steps.isEmpty() ? stepsToMeet(unmet.kind) : unmet.steps;
}

Message stepsToSurvive(const Prediction &prediction)
{
    if (prediction.skipsFencing)
        return Message::tr(
            "Configure and test a fence device for each node, then set stonith-enabled to true");
    if (const QList<RequirementKind> unmet = unmetClusterRequirements(prediction); !unmet.isEmpty())
        return stepsToMeet(unmet.first());
    for (const GuestFate &guest : prediction.guests) {
        const Requirement *unmet
            = firstWith(guest.requirements, &Requirement::state, RequirementState::NotMet);
        if (unmet && guest.fate != Fate::Unprotected)
            return stepsForRequirement(*unmet);
    }
    return {};
}

// Groups all failures of one node into one problem.
QString failedPartOf(const Prediction &prediction)
{
    const Failure failure = prediction.failures.value(0);
    if (!prediction.shared.isEmpty())
        return prediction.shared;
    return failure.kind == FailureKind::Bmc || failure.node.isEmpty() ? riskId(prediction.failures)
                                                                      : failure.node.text();
}

Problem cannotFailOverProblem(const GuestFate &fate, const GuestView &guest,
                              const Requirement &unmet)
{
    return {.kind = ProblemKind::GuestCannotFailOver,
            .subject = shortGuestName(guest.id, guest.name),
            .state = stateOf(fate.fate),
            .title = fate.fate == Fate::StaysDown
                ? Message::tr("%1 cannot fail over", {fate.name})
                : Message::tr("%1 would restart with outdated data", {fate.name}),
            .consequence = unmet.text,
            .evidence = unmet.evidence,
            .nextStep = stepsForRequirement(unmet),
            .guest = guest.id};
}

void offerMigration(Problem &problem, const QList<int> &toMove, const QList<GuestView> &guests)
{
    QStringList names;
    for (const GuestView &guest : guests) {
        if (toMove.contains(guest.id))
            names << shortGuestName(guest.id, guest.name);
    }
    if (names.isEmpty())
        return;
    problem.remedy = VerbKind::Migrate;
    problem.guest = toMove.first();
    problem.nextStep
        = Message::tr("Migrate %1 to the other node, so that only one node writes to this resource",
                      {shortList(names)});
}

Problems problemsOfPrediction(const Prediction &prediction, const QList<GuestView> &guests)
{
    Problems problems;
    bool hasSharedCause = false;
    for (const GuestFate &fate : prediction.guests) {
        if (fate.fate != Fate::StaysDown && fate.fate != Fate::RestartsOnOldData)
            continue;
        const GuestView *guest = firstWith(guests, &GuestView::id, fate.id);
        const Requirement *guestRequirement
            = guest && guest->highlyAvailable ? unmetOwnRequirement(fate) : nullptr;
        if (guestRequirement && rank(stateOf(fate.fate)) <= rank(prediction.state))
            problems << cannotFailOverProblem(fate, *guest, *guestRequirement);
        hasSharedCause = hasSharedCause || !guestRequirement || hasUnmetSharedRequirement(fate);
    }
    const Consequence *cause = causeOf(prediction);
    if (hasSharedCause || !firstWith(problems, &Problem::state, prediction.state)) {
        problems.prepend({.kind = ProblemKind::NoFailover,
                          .subject = failedPartOf(prediction),
                          .state = prediction.state,
                          .title = notSurvivedText(prediction),
                          .consequence = cause->text,
                          .evidence = cause->evidence,
                          .nextStep = stepsToSurvive(prediction),
                          .unmet = unmetClusterRequirements(prediction)});
        if (prediction.failures.value(0).kind == FailureKind::ReplicationLink)
            offerMigration(problems.first(), cause->guests, guests);
    }
    return problems;
}

// Nothing can be predicted for a guest while it migrates.
bool isMigrating(const GuestView &guest)
{
    return !guest.movingTo.isEmpty()
        || (guest.service && guest.service->state == ServiceState::Migrating);
}

Problem unknownFailoverProblem(const Message &why, const QList<EvidenceRef> &evidence,
                               const QList<GuestView> &guests)
{
    return {.kind = ProblemKind::FailoverUnknown,
            .consequence = why,
            .evidence = evidence,
            .isPassing = std::ranges::any_of(guests, isMigrating)};
}
} // namespace

Problems failoverProblems(const QList<Prediction> &failures, const Verdict &verdict,
                          const QList<GuestView> &guests)
{
    if (verdict.state == VerdictState::Ok)
        return {};
    if (verdict.state == VerdictState::Unknown)
        return {unknownFailoverProblem(verdict.reason, verdict.evidence, guests)};
    Problems problems;
    QSet<QString> listed;
    for (const VerdictState state : {VerdictState::Bad, VerdictState::Warning}) {
        for (const Prediction &prediction : failures) {
            if (prediction.state != state || prediction.designRisk)
                continue;
            for (const Problem &problem : problemsOfPrediction(prediction, guests)) {
                if (!listed.contains(problem.id()))
                    problems << problem;
                listed << problem.id();
            }
        }
    }
    if (problems.isEmpty()) // every failure is survived, but no guest is protected
        return {{.kind = ProblemKind::NoHaGuest,
                 .consequence = verdict.reason,
                 .evidence = verdict.evidence}};
    if (const Prediction *unknown = firstWith(failures, &Prediction::state, VerdictState::Unknown))
        problems << unknownFailoverProblem(causeOf(*unknown)->text, causeOf(*unknown)->evidence,
                                           guests);
    return problems;
}

Problems designRiskProblems(const QList<Prediction> &risks)
{
    Problems problems;
    for (const Prediction &risk : risks) {
        Problem problem{.kind = ProblemKind::DesignRisk,
                        .subject = riskId(risk.failures),
                        .title
                        = problemTitle(ProblemKind::DesignRisk, {MessageList{sentenceOf(risk)}}),
                        .consequence = outcomeSummary(risk),
                        .evidence = causeOf(risk)->evidence};
        if (risk.accepted)
            problem.acceptance = Acceptance{.problem = problem.id()};
        problems << problem;
    }
    return problems;
}
} // namespace Core
