// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/corosync.h"
#include "core/model/facts/linkstats.h"
#include "core/model/health/problem.h"

// Problems that corosync's tools do not flag. Pure.
namespace Core
{
// Reports which nodes do not get the QDevice vote, and why.
Problems missingVoteProblems(const CorosyncQuorum &quorum, const EvidenceRef &evidence);
// Reports a link that is down while the cluster continues on the others.
Problems downLinkProblems(const CorosyncLinks &links, const EvidenceRef &evidence);
// Reports a link that is up but flapping.
Problems lostLinkProblems(const CorosyncLinkStats &stats, const EvidenceRef &evidence);
} // namespace Core
