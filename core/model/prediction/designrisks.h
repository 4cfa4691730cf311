// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/health.h"

// Outages caused by the design of the cluster. They are counted in the Failover verdict until the
// user fixes or accepts them, and never change its state.
namespace Core
{
// `single` is the result of predictSingleFailures().
QList<Prediction> designRisksOf(const QList<Prediction> &single, const ClusterSnapshot &snapshot,
                                const QList<ReplicationView> &copies,
                                const QList<GuestView> &guests);
int openRiskCount(const QList<Prediction> &risks);

// The subject of the risk's problem: "node-power+bmc:node1".
QString riskId(const QList<Failure> &failures);
// Every id that a cluster with these nodes can have.
QStringList possibleRiskIds(const QList<NodeName> &nodes);
} // namespace Core
