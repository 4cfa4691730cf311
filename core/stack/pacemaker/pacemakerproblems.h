// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/cibversions.h"
#include "core/model/facts/clustersnapshot.h"
#include "core/model/facts/pacemaker.h"
#include "core/model/health/problem.h"

namespace Core
{
// Problems that `crm_mon` does not flag: fencing that is disabled or cannot work, a mode left
// enabled, constraints left by a move, and manually confirmed fencing. `versions` provides their
// dates. Pure.
Problems pacemakerProblems(const PacemakerStatus &status, const EvidenceRef &evidence,
                           const CibVersions &versions = {});
Problems pinProblems(const PacemakerPins &pins, const EvidenceRef &evidence,
                     const CibVersions &versions = {});
Problems pacemakerChecks(const ClusterSnapshot &snapshot); // all of the above, and the SBD devices

// `mode` is the maintenance of a node, or of the cluster.
void describePacemakerMode(Problem &mode, const PacemakerStatus &status,
                           const CibVersions &versions = {});
void describePacemakerMode(Problem &mode, const ClusterSnapshot &snapshot);
} // namespace Core
