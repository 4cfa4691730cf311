// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/unit/pvepair.h"

// The package surveys of the Proxmox VE pair. Both nodes have a new kernel pending.
namespace Testing
{
struct PendingUpdate {
    struct Survey {
        QByteArray pending = "Inst proxmox-kernel-6.14.11-2-pve (6.14.11-2 Proxmox:13 [amd64])\n"
                             "Inst pve-manager [9.0.3] (9.0.10 Proxmox:13 [all])\n";
        QByteArray facts = "running 6.14.8-2-pve\nboot 6.14.8-2-pve\nmodule zfs 2.3.4-pve1\n"
                           "manager apt-get\nloaded zfs 2.3.3-pve1\nfree /usr 9000000\n";
    };

    Core::ActionPlan plan(Core::ClusterSnapshot cluster = PvePair().snapshot(),
                          Core::VerbKind kind = Core::VerbKind::UpdateNodes) const
    {
        for (const Core::NodeName &node : {pve1, pve2})
            cluster.machines[node].zfsPools.value = Core::ZfsPools();
        Core::ActionPlan made = Core::planVerb({.kind = kind, .node = pve1}, cluster);
        while (const std::optional<Core::PlanQuery> query = made.query) {
            const Survey survey = nodes.value(query->on);
            made = query->complete(
                Core::CommandOutput{.exitCode = 0, .out = survey.facts + survey.pending + "end\n"});
        }
        return made;
    }
    Core::ActionPlan plan(Core::VerbKind kind) const { return plan(PvePair().snapshot(), kind); }

    QMap<Core::NodeName, Survey> nodes{{pve1, {}}, {pve2, {}}};
};
} // namespace Testing
