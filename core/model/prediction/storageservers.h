// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/guests.h"
#include "core/model/prediction/prediction.h"
#include "core/model/prediction/servicehost.h"

#include <QHash>

namespace Core
{
// A storage or a mount that another machine serves.
struct ServedStorage {
    QString name; // the storage, the mount point or the Pacemaker resource
    // "Ceph" or "GlusterFS", which replicate by themselves; empty for a single server.
    QString product = {};
    std::optional<ServiceHost> host = {}; // unset if the server is outside the cluster
    bool runsOnNodes = false; // for a product: its servers are not known to be other machines
    EvidenceRef evidence = {};
};

// Finds who serves the disks of each guest. The snapshot must outlive it.
class StorageServers
{
public:
    explicit StorageServers(const ClusterSnapshot &snapshot);

    // Leaves out the CD images unless the guest has to start, which needs them.
    QList<ServedStorage> storagesOf(const GuestView &guest, bool hasToStart) const;
    // Returns nullopt unless the lost node, or one of its guests, serves a disk of the guest.
    std::optional<GuestFate> effectOfLossOn(const GuestView &guest, const NodeName &lost) const;

private:
    void indexDisks(const GuestStorage &files, const EvidenceRef &evidence);
    QList<ServedStorage> mountsAbove(const QString &path) const;

    const ClusterSnapshot &m_snapshot;
    const PacemakerConfig *m_resources;
    QList<ServedStorage> m_mounts;
    QHash<int, QList<ServedStorage>> m_ofDisks; // by guest
    QHash<int, QList<ServedStorage>> m_ofImages;
    QHash<QString, ServedStorage> m_ofResources; // by Pacemaker resource
};
} // namespace Core
