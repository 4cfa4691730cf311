// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/prediction/designrisks.h"

#include "core/model/facts/membership.h"
#include "core/model/prediction/failuremodel.h"
#include "core/model/prediction/votes.h"

#include <algorithm>

namespace Core
{
namespace
{
QList<Failure> powerLossWithBmc(const NodeName &node)
{
    return {{FailureKind::PowerLoss, node}, {FailureKind::Bmc, node}};
}
} // namespace

QList<Prediction> designRisksOf(const QList<Prediction> &single, const ClusterSnapshot &snapshot,
                                const QList<ReplicationView> &copies,
                                const QList<GuestView> &guests)
{
    const FailureModel model(snapshot, copies, guests);
    QList<Prediction> risks;
    bool singleLink = false;
    for (const Prediction &prediction : single) {
        if (prediction.designRisk)
            risks << prediction;
        const Failure failure = prediction.failures.value(0);
        if (failure.kind != FailureKind::PowerLoss || !prediction.shared.isEmpty()
            || prediction.state != VerdictState::Ok)
            continue;
        const Machine &node = machineOf(snapshot, failure.node);
        singleLink = singleLink || !hasRedundantLink(node);
        // Once the user has described the power supplies, their failures are predicted instead.
        const bool described = !node.on.supplies.isEmpty() || !node.on.bmcSupplies.isEmpty();
        if (kindOf(snapshot).fencesByBmc() && !described)
            risks << model.predict(powerLossWithBmc(node.name));
    }
    if (singleLink && bothKeepQuorumDisk(snapshot))
        risks << model.predict({{FailureKind::ClusterLink, {}}});
    risks.removeIf([](const Prediction &risk) { return risk.state != VerdictState::Warning; });
    for (Prediction &risk : risks) {
        risk.designRisk = true;
        risk.accepted = snapshot.acceptedRisks.contains(riskId(risk.failures));
    }
    return risks;
}

int openRiskCount(const QList<Prediction> &risks)
{
    return int(std::ranges::count(risks, false, &Prediction::accepted));
}

QString riskId(const QList<Failure> &failures)
{
    QStringList kinds;
    for (const Failure &failure : failures)
        kinds << QString::fromLatin1(word(failure.kind));
    const NodeName node = failures.value(0).node;
    return node.isEmpty() ? kinds.join(u'+') : kinds.join(u'+') + u':' + node.text();
}

QStringList possibleRiskIds(const QList<NodeName> &nodes)
{
    QStringList ids{riskId({{FailureKind::ClusterLink, {}}}),
                    riskId({{FailureKind::ReplicationLink, {}}})};
    for (const NodeName &node : nodes)
        ids << riskId(powerLossWithBmc(node)) << riskId({{FailureKind::Network, node}});
    return ids;
}
} // namespace Core
