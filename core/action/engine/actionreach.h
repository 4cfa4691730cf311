// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/bmc/bmc.h"
#include "core/transport/transport.h"

#include "core/model/facts/bmcorder.h"
#include "core/model/facts/clustersnapshot.h"

namespace Core
{
// An action's access to the machines of its cluster. This object and everything it returns belong
// to the main thread.
class ActionReach
{
public:
    virtual ~ActionReach() = default;
    virtual QList<NodeName> machines() const = 0; // every machine in the profile
    virtual Transport *transport(const NodeName &node) = 0; // null for an unknown machine
    virtual Bmc *bmc(const BmcRoute &route) = 0; // null for an unknown route
    virtual MachineContext context(const NodeName &node) const = 0;
    virtual bool sudo(const NodeName &node) const = 0; // the login is not root
    // Returns a snapshot once every reachable machine has answered probes sent after this call, or
    // failed to (its facts then carry the error). Slow probes (LVM, iSCSI, qm) are not repeated;
    // the store has their age. Never null.
    virtual QFuture<SnapshotPtr> fresh() = 0;
    virtual void relistVolumes() { } // the next fresh() waits for the result
    virtual SnapshotPtr latest() const = 0; // never null
    // Suspends the probes that open block devices on these machines while an action runs. They
    // would hold a DRBD device open and make `secondary` fail.
    virtual void suspendDeviceProbes(const QList<NodeName> &machines) = 0;
};
} // namespace Core
