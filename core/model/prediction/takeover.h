// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/health.h"
#include "core/model/prediction/storageservers.h"

#include <QHash>

namespace Core
{
// Checks the requirements for running guests on another node: data, storages, bridges and memory
// (rules 13 and 20). The snapshot must outlive this object.
class Takeover
{
public:
    Takeover(const ClusterSnapshot &snapshot, const QList<ReplicationView> &copies);

    // Checks the disks in the guest's configuration. `apart` means that replication stopped some
    // time before the failure.
    GuestFate checkDisksOn(const NodeName &to, const GuestView &guest, bool apart) const;
    // Checks every DRBD resource that the guest uses or may use.
    GuestFate checkAllReplicasOn(const NodeName &to, const GuestView &guest, bool apart) const;
    // Checks the guest's bridges, passed-through devices, processor and machine version.
    GuestFate checkNetworksOn(const NodeName &to, const GuestView &guest) const;
    // The worse result of checkDisksOn() and checkNetworksOn().
    GuestFate checkStartOn(const NodeName &to, const GuestView &guest) const;
    // Set if the guest stays on its node, but loses its disks with the other node.
    std::optional<GuestFate> effectOfPeerLossOn(const GuestView &guest) const;
    // The same, if only the link is lost.
    std::optional<GuestFate> effectOfLinkLossOn(const GuestView &guest) const;
    // Set if that node, or one of its guests, serves a disk of this guest over the network.
    std::optional<GuestFate> effectOfServerLossOn(const GuestView &guest,
                                                  const NodeName &lost) const;
    // Whether the node has enough memory for all these guests at once.
    Consequence checkMemoryFor(const QList<GuestView> &guests, const NodeName &to) const;
    // The first resource for which `lost` has data that `to` lacks, whether or not a guest uses it.
    std::optional<Consequence> unreplicatedDataEntry(const NodeName &lost,
                                                     const NodeName &to) const;
    // The resources that hold disks of the guest; nullopt if unknown.
    std::optional<QList<ResourceName>> resourcesOf(int guest) const;
    const QList<ReplicationView> &replication() const { return m_copies; }

private:
    // Null if the disk is not on a known resource.
    const ReplicationView *resourceOfDisk(const GuestDisk &disk) const;
    std::optional<GuestFate> lossOfOnlyCopy(const GuestView &guest) const;
    std::optional<GuestFate> lossOfDrbd9Peer(const GuestView &guest) const;
    void indexVolumeGroups(const NodeFact<PhysicalVolumes> &by);
    void checkReplicaJob(GuestFate &fate, const NodeName &to) const;
    // Whether storage replication copies the guest to that node.
    bool isReplicatedTo(int guest, const NodeName &to) const;
    void checkDiskOnTarget(GuestFate &fate, const GuestDisk &disk, const NodeName &to,
                           bool apart) const;
    void checkDrbdReplica(GuestFate &fate, const ReplicationView &copy, const NodeName &to,
                          bool apart) const;

    const ClusterSnapshot &m_snapshot;
    const QList<ReplicationView> m_copies;
    const StorageServers m_servers;
    const GuestStorage *m_files = nullptr;
    EvidenceRef m_filesEvidence;
    QHash<ResourceName, QDateTime> m_apartSince; // by volume
    QHash<QString, qsizetype> m_devices; // device path to index in m_copies
    // Volume group to index in m_copies; -1 if on another device.
    QHash<QString, qsizetype> m_groups;
    QHash<QString, EvidenceRef> m_groupEvidence;
    QHash<QString, Storage> m_storages;
    QHash<int, QList<GuestDisk>> m_disks;
};
} // namespace Core
