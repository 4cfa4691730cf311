// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/lint.h"
#include "core/model/facts/clustersnapshot.h"

namespace Core
{
// The facts that a snapshot provides to the checks: the running and committed versions (C02), the
// nodes with guests (C07), the time between the joins of nodes that booted together (C14), the bond
// of the cluster network (C25) and the device of the quorum disk (C26). Unknown facts are omitted.
// The running text and the other node's file (C15, C16) come from ConfFeed instead. Pure; any
// thread.
LintContext lintFacts(const ClusterSnapshot &snapshot);
} // namespace Core
