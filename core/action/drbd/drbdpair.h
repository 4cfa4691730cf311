// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/resourceuse.h"
#include "core/plan/plan.h"

// Both sides of a resource, for the planners. Only facts from reachable machines are used.
namespace Core
{
// The command syntax of drbdadm and drbdsetup. It changed in 8.4, and can be detected only from the
// version number.
enum class DrbdSyntax : quint8 {
    Before84, // "drbdadm -- --discard-my-data connect r0"
    Since84, // "drbdadm connect --discard-my-data r0"
    Since9, // "drbdadm connect r0:node2", where there are several peers
};

struct DrbdSide {
    NodeName node;
    // Unset if the machine is unreachable or reports no state. With several volumes, this is the
    // volume in the worst state.
    std::optional<DrbdResource> state;
    std::optional<DrbdSyntax> syntax;
    EvidenceRef evidence;
    DrbdConnection connection() const;
    Role role() const;
    DiskState disk() const;
    QList<DrbdPeer> thirdPeers() const { return state ? state->peers.mid(1) : QList<DrbdPeer>(); }
};

struct DrbdPair {
    ResourceName name; // "r1", or "r1/1" for that volume alone
    int minor = -1; // minor of the volume that represents the local side
    QList<DrbdResource> volumes; // volumes of the local side
    DrbdSide local;
    DrbdSide peer;
    // Why the state of the local side is too uncertain to plan on. Empty if it is usable.
    Message trouble;

    // As reported by the peer, or else by the local side while it is connected.
    Role peerRole() const;
    DiskState peerDisk() const;
    // Whether either node reports both sides as Primary, or nullopt if that is unknown.
    std::optional<bool> bothPrimary() const;
    QList<EvidenceRef> evidence() const;
    QString statusCommandLine() const; // the command that shows the state a step waits for
};
DrbdPair pairOf(const ClusterSnapshot &snapshot, const NodeName &node,
                const ResourceName &resource);
// The guests and volume groups that use any volume of the resource.
ResourceUse resourceUseOf(const ClusterSnapshot &snapshot, const DrbdPair &pair);
// The resource's volumes, as that node currently reports them.
QList<DrbdResource> volumesOf(const ClusterSnapshot &snapshot, const NodeName &node,
                              const ResourceName &resource);
// The volume in the worst state; none if the node currently reports none.
std::optional<DrbdResource> worstVolumeOn(const ClusterSnapshot &snapshot, const NodeName &node,
                                          const ResourceName &resource);
// The configuration of the resource on that node; null when it is not known.
const DrbdResourceConfig *configOf(const ClusterSnapshot &snapshot, const NodeName &node,
                                   const ResourceName &resource);

// Returns "r1" for "r1/1".
ResourceName withoutVolume(const ResourceName &resource);
// "r1:node2" or "r1:node2/1" on DRBD 9; "r1" on a release with a single peer.
ResourceName withPeerSuffix(const DrbdSide &side, const ResourceName &resource);
// drbdadm's name for the connection to the other node: "r1", or "r1:node2" with several peers.
ResourceName connectionNameOf(const DrbdSide &side, const ResourceName &resource);
// `drbdsetup show`. The audit log masks the shared secret in its output.
Command showCommand(const DrbdSide &side, const ResourceName &resource, int minor);
Command drbdadm(DrbdSyntax syntax, const QString &verb, const ResourceName &resource,
                const QStringList &options = {});
} // namespace Core
