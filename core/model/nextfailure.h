// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/verdicts.h"

namespace Core
{
// What would keep the cluster from surviving the next failure, a verdict each; worth a finding
// each.
QList<Verdict> weaknessesOf(const ClusterSnapshot &snapshot);
// What each single failure would do, and the worst of it.
QList<Prediction> failuresOf(const ClusterSnapshot &snapshot, const QList<ReplicationView> &copies);
// The same with the guests where a plan will have put them.
QList<Prediction> failuresOf(const ClusterSnapshot &snapshot, const QList<ReplicationView> &copies,
                             const QList<GuestView> &guests);
// Two failures, one after the other, that hurt while the cluster survives each of them alone; the
// worst first. Not both nodes: nothing outlives that. `single`: what each does alone. Twice the
// work of all of those, so for whoever looks at them, and not for each change of the picture.
QList<Prediction> hurtingPairs(const QList<Prediction> &single, const ClusterSnapshot &snapshot,
                               const QList<ReplicationView> &copies);

// "Yes" when the cluster would survive each of the failures, all proofs of it are fresh, and with
// the age of the oldest one. It changes by the mere passing of time.
Verdict nextFailureVerdict(QList<Prediction> failures, const AgeOf &age, int openRisks = 0);
} // namespace Core
