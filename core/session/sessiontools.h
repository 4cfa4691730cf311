// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/collect/conffeed.h"
#include "core/config/clusterprofile.h"
#include "core/diagnostics/bundle.h"
#include "core/diagnostics/machinetools.h"
#include "core/monitor/clustermonitor.h"
#include "core/session/recordedmoment.h"
#include "core/session/sessionreach.h"
#include "core/store/journal.h"

namespace Core
{
// Implements MachineTools over the existing connections of a session.
class SessionTools final : public MachineTools
{
public:
    // The referenced objects must outlive this object.
    struct Parts {
        const ClusterProfile &profile;
        SessionReach &reach;
        const SnapshotStore &store;
        const ClusterMonitor &monitor;
        const ConfFeed &conf;
        Journal &journal;
        const Clock &clock;
    };
    explicit SessionTools(const Parts &parts);

    std::unique_ptr<LogFollower> follow(const NodeName &machine, NodeLog log) override;
    QFuture<Expected<TaskLog>> taskLog(const NodeName &node, const QString &upid) override;
    Expected<QStringList> terminal(const NodeName &machine, const QString &command) const override;
    std::unique_ptr<GuestConsole> guestConsole(int guest, const NodeName &node) override;
    std::unique_ptr<BmcReader> bmcReader(const NodeName &node) override;
    std::optional<FenceDevice> profileBmc(const NodeName &node) const override;
    QFuture<BundleContent> gatherBundle(BundleKind kind) override;

private:
    Bundle bundle() const; // only the parts that are quick to collect
    QList<MachineProbe> probesOfAllMachines() const; // every probe of every machine
    QList<BundledText> confs() const;

    const Parts m_parts;
};
} // namespace Core
