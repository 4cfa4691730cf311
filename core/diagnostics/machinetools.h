// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/access/guestconsole.h"
#include "core/access/sshclient.h"
#include "core/diagnostics/bmcreader.h"
#include "core/diagnostics/bundle.h"
#include "core/diagnostics/logfollower.h"
#include "core/diagnostics/nodelog.h"
#include "core/diagnostics/tasklog.h"
#include "core/model/facts/clusterconfig.h"

#include <QFuture>

namespace Core
{
// On-demand tools for the machines of a live cluster, in addition to the regular probes. Main
// thread; outlives its users.
class MachineTools
{
public:
    virtual ~MachineTools() = default;
    // Never null; one remote process on that machine until the follower is deleted.
    virtual std::unique_ptr<LogFollower> follow(const NodeName &machine, NodeLog log) = 0;
    // Reads the log of a Proxmox VE task from the node that ran it.
    virtual QFuture<Expected<TaskLog>> taskLog(const NodeName &node, const QString &upid) = 0;
    // The OpenSSH arguments to reach the machine as the session does and run `command` there. See
    // sshArguments().
    virtual Expected<QStringList> terminal(const NodeName &machine,
                                           const QString &command = {}) const = 0;
    // Never null. qm runs on the node for as long as a viewer is connected.
    virtual std::unique_ptr<GuestConsole> guestConsole(int guest, const NodeName &node) = 0;
    // Never null. Reuses this workstation's existing session with the node's BMC.
    virtual std::unique_ptr<BmcReader> bmcReader(const NodeName &node) = 0;
    // The node's BMC in the profile, as ipmitool would address it. corosync.conf lists no BMCs.
    virtual std::optional<FenceDevice> profileBmc(const NodeName &node) const = 0;
    // Collects the files of a diagnostic bundle, without writing them.
    virtual QFuture<BundleContent> gatherBundle(BundleKind kind) = 0;
};
} // namespace Core
