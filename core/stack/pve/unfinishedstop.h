// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/health.h"
#include "core/model/health/problem.h"

// An interrupted whole-cluster stop leaves HA guests in the requested state "stopped". They look
// like guests stopped on purpose, and stay down after the next boot.
namespace Core
{
std::optional<EvidenceRef> stoppedGuestsEvidence(const Machine &node);
Problems unfinishedStopProblems(const ClusterSnapshot &snapshot);
// A list that nothing else reports, because its guests run again. The next start still acts on it.
Problems leftoverStopProblems(const ClusterSnapshot &snapshot);
} // namespace Core
