// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/readerproblems.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/health/problem.h"

namespace Core
{
Problems readerProblems(const ClusterSnapshot &snapshot)
{
    Problems problems;
    for (const Machine &machine : snapshot.machines) {
        if (machine.kind != MachineKind::Node || !isMachineReachable(machine)
            || !machine.providers.contains(shellReaderId))
            continue;
        problems << makeProblem(
            ProblemKind::NoPerl, machine.name.text(),
            Message::tr("Perl is not installed on %1, so its state is updated slowly",
                        {machine.name.text()}));
        problems.last().nextStep
            = Message::tr("Without Perl, the node is polled less often to limit its load. "
                          "Install Perl, then reopen the cluster.");
    }
    return problems;
}
} // namespace Core
