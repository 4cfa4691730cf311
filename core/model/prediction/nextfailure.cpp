// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/prediction/nextfailure.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/facts/powerprobe.h"
#include "core/model/facts/quorumnode.h"
#include "core/model/health/verdicts.h"
#include "core/model/prediction/clusterkind.h"
#include "core/model/prediction/failuremodel.h"
#include "core/model/prediction/replicationcut.h"
#include "core/model/prediction/sharedparts.h"

#include <algorithm>

// Combines the predictions of the failure model into one verdict: whether the cluster would survive
// the next failure.
namespace Core
{
using namespace std::chrono_literals;

namespace
{
// %1 is the node, %2 the other one.
void addWeakness(QList<Verdict> &found, const Machine &node, const ClusterSnapshot &snapshot)
{
    const NodeName peer = peerOf(snapshot, node.name);
    const auto reportWeakness = [&](const char *headline, const char *reason,
                                    const EvidenceRef &evidence) {
        const QList<Argument> names{node.name.text(), otherNodesText(node.name, snapshot),
                                    kindOf(snapshot).words().haManager};
        found << Verdict{
            VerdictState::Warning, message(headline, names), message(reason, names), {evidence}};
    };
    if (isOutsideCluster(node))
        reportWeakness(QT_TRANSLATE_NOOP("Core", "%1 is not in the cluster"),
                       QT_TRANSLATE_NOOP("Core", "if %2 fails, no services will start on %1"),
                       node.quorum.evidence);
    else if (isOutsideFenceDomain(node))
        reportWeakness(
            QT_TRANSLATE_NOOP("Core", "%1 is not in the fence domain"),
            QT_TRANSLATE_NOOP("Core", "if %2 fails, %1 will not fence it or start any guests"),
            node.fenceDomain.evidence);
    else if (isWithoutHaManager(node, snapshot))
        reportWeakness(QT_TRANSLATE_NOOP("Core", "%3 is not running on %1"),
                       QT_TRANSLATE_NOOP("Core", "if %2 fails, its HA guests will not start on %1"),
                       node.ha.evidence);
    else if (!isMachineReachable(node) && isDroppedByPeer(node, snapshot))
        reportWeakness(QT_TRANSLATE_NOOP("Core", "No redundancy: %1 down, only %2 up"),
                       QT_TRANSLATE_NOOP("Core", "if %2 also fails, all services stop"),
                       machineOf(snapshot, peer).members.evidence);
}

// All kinds of node loss have the same effect on the peer, so one kind represents them all.
bool isRepresentativeFailure(const Failure &failure)
{
    return failure.kind != FailureKind::PowerLoss && failure.kind != FailureKind::Network;
}
} // namespace

QList<Verdict> weaknessesOf(const ClusterSnapshot &snapshot)
{
    QList<Verdict> found;
    for (const NodeName &name : nodesOf(snapshot))
        addWeakness(found, machineOf(snapshot, name), snapshot);
    return found;
}

QList<Prediction> predictSingleFailures(const ClusterSnapshot &snapshot,
                                        const QList<ReplicationView> &copies)
{
    return predictSingleFailures(snapshot, copies, guestsOf(snapshot));
}

QList<Prediction> predictSingleFailures(const ClusterSnapshot &snapshot,
                                        const QList<ReplicationView> &copies,
                                        const QList<GuestView> &guests)
{
    const FailureModel model(snapshot, copies, guests);
    QList<Prediction> all;
    for (const Failure &failure : model.single())
        all << model.predict({failure});
    for (const SharedPart &part : sharedParts(snapshot, kindOf(snapshot))) {
        all << model.predict(part.failures);
        all.last().shared = part.part.name;
    }
    return all;
}

QList<Prediction> harmfulFailurePairs(const QList<Prediction> &single,
                                      const ClusterSnapshot &snapshot,
                                      const QList<ReplicationView> &copies)
{
    QList<Failure> silent; // failures that go unnoticed
    QList<Failure> nodes;
    for (const Prediction &prediction : single) {
        if (!prediction.shared.isEmpty())
            continue;
        const Failure failure = prediction.failures.value(0);
        const bool stopsNothing = prediction.state == VerdictState::Ok
            || (prediction.designRisk
                && std::ranges::any_of(prediction.timeline, isLosslessSplitBrain));
        if (stopsNothing && isRepresentativeFailure(failure))
            (failure.kind == FailureKind::Hang ? nodes : silent) << failure;
    }
    const FailureModel model(snapshot, copies);
    QList<Prediction> pairs;
    for (qsizetype i = 0; i < silent.size(); ++i) {
        for (const Failure &second : silent.mid(i + 1) + nodes) {
            const Prediction both = model.predict({silent[i], second});
            const auto addsHarm = [](const Consequence &entry) {
                return rank(entry.state) > rank(VerdictState::Unknown)
                    && !isLosslessSplitBrain(entry);
            };
            if (std::ranges::any_of(both.timeline, addsHarm))
                pairs << both;
        }
    }
    std::ranges::stable_sort(pairs, [](const Prediction &a, const Prediction &b) {
        return rank(a.state) > rank(b.state);
    });
    return pairs;
}

namespace
{
constexpr std::chrono::milliseconds maxFencePathAge = 15min; // rule 20; tested every 5 minutes
constexpr std::chrono::milliseconds maxFactAge = 3min; // the slowest probe runs once a minute

// Lists each probe output once, however many of its lines are cited.
QList<EvidenceRef> distinctEvidenceOf(const QList<Prediction> &failures)
{
    QList<EvidenceRef> proofs;
    for (const Prediction &prediction : failures) {
        for (const Consequence &line : prediction.timeline) {
            for (const EvidenceRef &ref : line.evidence)
                addEvidence(proofs, {{ref.machine, ref.probe}});
        }
    }
    return proofs;
}

Message staleEvidenceText(const EvidenceRef &proof, std::chrono::milliseconds age)
{
    if (const auto victim = powerProbeOf(proof.probe))
        return Message::tr("access from %1 to the BMC of %2 was last tested %3 ago",
                           {proof.machine.text(), victim->text(), age});
    return Message::tr("the data from %1 is %2 old", {proof.machine.text(), age});
}

// Guests outside HA go down with their node, whichever that is (rule 20).
Message unprotectedGuestsText(const QList<Prediction> &failures)
{
    QMap<int, GuestFate> guests;
    for (const Prediction &prediction : failures) {
        for (const GuestFate &guest : prediction.guests) {
            if (guest.fate == Fate::Unprotected)
                guests.insert(guest.id, guest);
        }
    }
    return guestIdListText({{}, VerdictState::Ok, {}, guests.values()}, Fate::Unprotected);
}

// Also names the failures that were not checked because no supplies or switches are described.
Message evidenceAgeText(const QList<Prediction> &failures, std::chrono::milliseconds oldest)
{
    const auto wasChecked = [&failures](FailureKind kind) {
        return std::ranges::any_of(failures, [kind](const Prediction &prediction) {
            return !prediction.shared.isEmpty()
                && firstWith(prediction.failures, &Failure::kind, kind);
        });
    };
    const bool supplies = wasChecked(FailureKind::PowerLoss);
    const bool switches = wasChecked(FailureKind::Network);
    const char *text = supplies && switches ? QT_TRANSLATE_NOOP("Core", "checked %1 ago")
        : supplies ? QT_TRANSLATE_NOOP("Core", "checked %1 ago; switch failures not included")
        : switches
        ? QT_TRANSLATE_NOOP("Core", "checked %1 ago; power failures not included")
        : QT_TRANSLATE_NOOP("Core", "checked %1 ago; power and switch failures not included");
    return message(text, {oldest});
}

// No failure is fatal, so the verdict depends on the age of the oldest evidence.
Verdict survivalVerdict(const QList<Prediction> &failures, const AgeOf &age, int openRisks)
{
    const QList<EvidenceRef> proofs = distinctEvidenceOf(failures);
    std::chrono::milliseconds oldest{0};
    for (const EvidenceRef &proof : proofs) {
        const auto ageOfEvidence = age ? age(proof) : std::nullopt;
        if (!ageOfEvidence)
            return unknownStateVerdict(
                Message::tr("the data from %1 has no timestamp", {proof.machine.text()}), {proof});
        if (*ageOfEvidence > (powerProbeOf(proof.probe) ? maxFencePathAge : maxFactAge))
            return unknownStateVerdict(staleEvidenceText(proof, *ageOfEvidence), {proof});
        oldest = std::max(oldest, *ageOfEvidence);
    }
    Message headline = openRisks == 0
        ? Message::tr("Ready")
        : message(QT_TRANSLATE_N_NOOP("Core", "Ready, %n design risk(s)"), {}, openRisks);
    if (const Message unprotected = unprotectedGuestsText(failures); !unprotected.isEmpty())
        headline = Message::tr("%1 (not under HA: %2)",
                               {MessageList{headline}, MessageList{unprotected}});
    return {VerdictState::Ok, headline, evidenceAgeText(failures, oldest), proofs};
}

// Null unless that failure is just as harmful.
const Prediction *sameFailureOfOtherNode(const Prediction &one, const QList<Prediction> &failures)
{
    const Failure failure = one.failures.value(0);
    return firstOf(failures, [&](const Prediction &other) {
        return one.shared.isEmpty() && other.shared.isEmpty() && other.state == one.state
            && other.failures.value(0).kind == failure.kind
            && other.failures.value(0).node != failure.node;
    });
}

// If the same guests stop in both cases, the second cause only mirrors the first.
Verdict eitherNodeVerdict(const Prediction &one, const Prediction &other)
{
    const Consequence &cause = *causeOf(one);
    const Consequence &otherCause = *causeOf(other);
    Verdict verdict{one.state, notSurvivedText(one, other), cause.text, cause.evidence};
    if (outcomeSummary(one) != outcomeSummary(other) && cause.text != otherCause.text) {
        verdict.reason
            = Message::tr("%1; %2", {MessageList{cause.text}, MessageList{otherCause.text}});
        addEvidence(verdict.evidence, otherCause.evidence);
    }
    return verdict;
}

bool protectsNoGuest(const QList<Prediction> &failures)
{
    const auto any = [&failures](Fate fate) {
        return std::ranges::any_of(failures, [fate](const Prediction &prediction) {
            return firstWith(prediction.guests, &GuestFate::fate, fate);
        });
    };
    return any(Fate::Unprotected) && !any(Fate::Restarts);
}
} // namespace

Verdict failoverVerdict(QList<Prediction> failures, const AgeOf &age, int openRisks)
{
    failures.removeIf([](const Prediction &prediction) { return prediction.designRisk; });
    const auto worst = std::ranges::max_element(
        failures, {}, [](const Prediction &prediction) { return rank(prediction.state); });
    if (worst == failures.end())
        return unknownStateVerdict(Message::tr("no reachable node is a cluster member"));
    if (worst->state == VerdictState::Ok && protectsNoGuest(failures))
        return {VerdictState::Warning, Message::tr("No guest is under HA"),
                Message::tr("guests will not restart if their node fails"),
                distinctEvidenceOf(failures)};
    if (worst->state == VerdictState::Ok)
        return survivalVerdict(failures, age, openRisks);
    const Consequence cause = *causeOf(*worst);
    if (worst->state == VerdictState::Unknown)
        return unknownStateVerdict(cause.text, cause.evidence);
    if (const Prediction *twin = sameFailureOfOtherNode(*worst, failures))
        return eitherNodeVerdict(*worst, *twin);
    return {worst->state, notSurvivedText(*worst), cause.text, cause.evidence};
}
} // namespace Core
