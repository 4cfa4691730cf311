// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/corosync.h"
#include "core/model/finding.h"
#include "core/model/linkstats.h"

// What corosync's tools call well and is not. Pure.
namespace Core
{
// Who does not get the third vote, and why.
QList<Finding> quorumFindings(const CorosyncQuorum &quorum, const EvidenceRef &evidence);
// A link that is cut, while the cluster goes on over the others.
QList<Finding> linkFindings(const CorosyncLinks &links, const EvidenceRef &evidence);
// A link that is up, and was lost again and again.
QList<Finding> lostLinkFindings(const CorosyncLinkStats &stats, const EvidenceRef &evidence);
} // namespace Core
