// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/problem.h"

namespace Core
{
// Problem::node is the target of the fix, which may act on the survivor to protect the writes of
// the node that is lost.
inline NodeName affectedNodeOf(const Problem &problem)
{
    const bool namesNode = isNodeProblem(problem.kind) || problem.kind == ProblemKind::QuorumLost;
    return namesNode && !problem.subject.isEmpty() ? NodeName(problem.subject) : problem.node;
}
} // namespace Core
