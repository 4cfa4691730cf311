// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/failover/scenario.h"

#include "core/model/facts/firstof.h"
#include "core/model/prediction/clusterkind.h"
#include "core/model/prediction/failuremodel.h"
#include "core/model/prediction/nextfailure.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace Gui
{
namespace
{
struct ScenarioText {
    Q_DECLARE_TR_FUNCTIONS(Gui::Scenario)
};

qsizetype displayOrder(const Core::Prediction &prediction)
{
    using enum Core::FailureKind;
    constexpr std::array order{Hang,       PowerLoss, Network, ClusterLink, ReplicationLink,
                               QuorumDisk, Bmc};
    const Core::FailureKind kind
        = prediction.shared.isEmpty() ? prediction.failures.value(0).kind : PowerLoss;
    return std::ranges::find(order, kind) - order.cbegin();
}

QList<Core::Prediction> singleFailures(const ClusterView &view)
{
    QList<Core::Prediction> all = view.health.failures;
    all.removeIf([](const Core::Prediction &entry) {
        // The model predicts the same for a crash and a power loss, so they share a row.
        const bool powerLoss
            = entry.shared.isEmpty() && includes(entry, Core::FailureKind::PowerLoss);
        return powerLoss || entry.designRisk; // designRisks adds these, with their acceptance state
    });
    all << view.health.designRisks;
    std::ranges::stable_sort(all, {}, displayOrder);
    return all;
}

// A failure that stops no guest and can go unnoticed, followed by any other. Unlike
// Core::harmfulFailurePairs(), this keeps the pairs that are harmless or cannot be checked.
QList<Core::Prediction> doubleFailures(const ClusterView &view)
{
    using enum Core::FailureKind;
    const Core::FailureModel model(*view.snapshot, view.replication);
    QList<Core::Failure> latent;
    QList<Core::Failure> nodes;
    for (const Core::Failure &failure : model.single()) {
        if (failure.kind == Hang)
            nodes << failure;
        else if (failure.kind != PowerLoss && failure.kind != Network)
            latent << failure;
    }
    QList<Core::Prediction> pairs;
    for (qsizetype i = 0; i < latent.size(); ++i) {
        for (const Core::Failure &second : nodes + latent.mid(i + 1))
            pairs << model.predict({latent[i], second});
    }
    std::ranges::stable_sort(pairs, std::greater(),
                             [](const Core::Prediction &pair) { return Core::rank(pair.state); });
    return pairs;
}

QString failureTitle(const Core::Failure &failure)
{
    const QString node = failure.node.text();
    switch (failure.kind) {
    case Core::FailureKind::Hang:
    case Core::FailureKind::PowerLoss:
        return ScenarioText::tr("%1 crashes or loses power").arg(node);
    case Core::FailureKind::Network:
        return ScenarioText::tr("%1 loses its network").arg(node);
    case Core::FailureKind::QuorumDisk:
        return ScenarioText::tr("Quorum server fails");
    case Core::FailureKind::ReplicationLink:
        return ScenarioText::tr("Replication link is cut");
    case Core::FailureKind::ClusterLink:
        return ScenarioText::tr("Cluster link fails");
    case Core::FailureKind::Bmc:
        break;
    }
    return ScenarioText::tr("BMC of %1 fails").arg(node);
}

QString componentName(const Core::Failure &failure)
{
    if (failure.kind == Core::FailureKind::QuorumDisk)
        return ScenarioText::tr("quorum server");
    if (failure.kind == Core::FailureKind::ReplicationLink)
        return ScenarioText::tr("replication link");
    if (failure.kind == Core::FailureKind::Bmc)
        return ScenarioText::tr("BMC of %1").arg(failure.node.text());
    return failure.node.text();
}
} // namespace

GuestImpact Scenario::impact(qsizetype guest) const
{
    const GuestImpact predicted = impacts[guest];
    return staleEvidence && predicted == GuestImpact::Restarts ? GuestImpact::RestartUnchecked
                                                               : predicted;
}

std::optional<Core::TimeRange> Scenario::outage() const
{
    const Core::Consequence *restart
        = Core::firstOf(prediction.timeline, [](const Core::Consequence &step) {
              return step.turn == Core::Turn::Guests && step.after;
          });
    return restart ? restart->after : std::nullopt;
}

Tone Scenario::tone() const
{
    if (prediction.accepted)
        return Tone::Neutral;
    Tone worst = toneOf(prediction.state);
    const bool proven = std::ranges::any_of(prediction.timeline, [](const Core::Consequence &step) {
        return !step.evidence.isEmpty();
    });
    if (worst == Tone::Ok && !proven)
        worst = Tone::Neutral;
    for (const GuestImpact entry : impacts)
        worst = worse(worst, impactTone(entry));
    return staleEvidence ? worse(worst, Tone::Unknown) : worst;
}

QString Scenario::title() const
{
    if (!prediction.shared.isEmpty())
        return ScenarioText::tr("%1 fails").arg(prediction.shared);
    const Core::Failure first = prediction.failures.value(0);
    if (prediction.failures.size() == 1)
        return failureTitle(first);
    if (first.kind == Core::FailureKind::PowerLoss)
        return ScenarioText::tr("%1 and its BMC lose power").arg(first.node.text());
    return ScenarioText::tr("Loss of %1, then %2")
        .arg(componentName(first), componentName(prediction.failures.value(1)));
}

bool Scenario::isSameFailure(const Scenario &other) const
{
    if (!prediction.shared.isEmpty() || !other.prediction.shared.isEmpty())
        return prediction.shared == other.prediction.shared;
    return prediction.failures == other.prediction.failures;
}

QList<Scenario> scenariosOf(const ClusterView &view, FailureDepth depth)
{
    QList<Scenario> scenarios;
    for (const Core::Prediction &prediction :
         depth == FailureDepth::Single ? singleFailures(view) : doubleFailures(view))
        scenarios << Scenario{prediction, guestImpacts(prediction, view)};
    return scenarios;
}

void markStaleEvidence(Scenario &scenario, const Core::AgeOf &age)
{
    // failoverVerdict() checks the age of the evidence only for a prediction whose state is Ok.
    const Core::Prediction asIfGood{.failures = scenario.prediction.failures,
                                    .state = Core::VerdictState::Ok,
                                    .timeline = scenario.prediction.timeline};
    const Core::Verdict verdict = Core::failoverVerdict({asIfGood}, age);
    scenario.staleEvidence.reset();
    if (verdict.state == Core::VerdictState::Unknown)
        scenario.staleEvidence = verdict.evidence.value(0);
}

bool matchesFilter(const Core::GuestFate &guest, const QString &filter)
{
    return guest.name.contains(filter.trimmed(), Qt::CaseInsensitive);
}
} // namespace Gui
