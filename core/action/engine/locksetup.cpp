// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/engine/locksetup.h"

namespace Core
{
ClusterLock::Setup clusterLockSetup(const ActionSetup &setup, const ActionReach &reach)
{
    ClusterLock::Setup lock;
    lock.owner = setup.user + u'@' + setup.host;
    lock.clock = setup.clock;
    lock.needsFile = setup.needsLocalFiles;
    if (!setup.lockFolder.isEmpty())
        lock.file = lockFileOf(setup.lockFolder, setup.cluster);
    for (const NodeName &name : setup.leases ? reach.machines() : QList<NodeName>()) {
        const MachineContext context = reach.context(name);
        if (context.kind == MachineKind::Node)
            lock.leases.insert(name, leasePath(context));
    }
    return lock;
}
} // namespace Core
