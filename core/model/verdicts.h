// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health.h"

// What healthOf() is put together from.
namespace Core
{
// What is wrong outranks what cannot be seen, and both outrank what is right.
int rank(VerdictState state);
Verdict worse(Verdict a, Verdict b);

Verdict notKnown(Message reason, const QList<EvidenceRef> &evidence = {});

// Each once.
void addEvidence(QList<EvidenceRef> &all, const QList<EvidenceRef> &more);
// Nothing for a verdict that is good.
void addFinding(QList<Finding> &findings, const QString &id, const Verdict &verdict);

Verdict dataVerdict(const QList<ReplicationView> &views);
// Where no DRBD is: by the copies that the storage replication of Proxmox VE makes now and then.
Verdict copiesVerdict(const ClusterSnapshot &snapshot);
// One for each resource that is not well; none without any.
void addDataFindings(QList<Finding> &findings, const QList<ReplicationView> &views);

// The BMCs that the node which would have to cut them could not ask, and those whose login was
// refused: the incident before the night it is needed (rule 9). Nothing of a node that does not
// answer now: what it said is old, and no proof either way.
QList<Finding> fencePathFindings(const ClusterSnapshot &snapshot);

} // namespace Core
