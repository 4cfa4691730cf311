// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/verdicts.h"

namespace Core
{
// Returns one verdict for each weakness that would prevent a failover. Each should be reported as a
// check result.
QList<Verdict> weaknessesOf(const ClusterSnapshot &snapshot);
// Predicts the outcome of each single failure.
QList<Prediction> predictSingleFailures(const ClusterSnapshot &snapshot,
                                        const QList<ReplicationView> &copies);
// The same, with the guest placement that a plan will produce.
QList<Prediction> predictSingleFailures(const ClusterSnapshot &snapshot,
                                        const QList<ReplicationView> &copies,
                                        const QList<GuestView> &guests);
// Returns the sequences of two failures that cause harm although each alone is survived, worst
// first. The loss of both nodes is omitted. `single` is the result of predictSingleFailures().
// Costs twice as much as that, so call it on demand rather than for every snapshot.
QList<Prediction> harmfulFailurePairs(const QList<Prediction> &single,
                                      const ClusterSnapshot &snapshot,
                                      const QList<ReplicationView> &copies);

// The Failover verdict. Ok if the cluster would survive each failure and all evidence is fresh;
// includes the age of the oldest evidence. The result changes as time passes.
Verdict failoverVerdict(QList<Prediction> failures, const AgeOf &age, int openRisks = 0);
} // namespace Core
