// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "replication.h"

#include <utility>

namespace Lab
{

namespace
{

constexpr Time handlerTime{300};

} // namespace

// With a resource-* fencing policy, a Primary that loses its peer tries to outdate it.
void Replication::startFencing(Resource &resource, int node)
{
    DrbdSide &side = resource.side(node);
    const bool wanted = side.role == Role::Primary && side.running.disk.fencing != "dont-care"
        && side.disk == Disk::UpToDate && side.peerDisk > Disk::Outdated
        && side.connection != Connection::Disconnecting;
    if (!wanted)
        return;
    // A peer that leaves cleanly outdates its own disk, so the handler is not called.
    if (side.connection == Connection::TearDown && side.running.fencePeer == "stonith") {
        side.peerDisk = Disk::Outdated;
        return;
    }
    side.suspended = side.running.disk.fencing == "resource-and-stonith";
    alarmOfNode(timers(resource).fence, node).setAfter(handlerTime, [this, &resource, node] {
        fencePeer(resource, node);
    });
}

void Replication::fencePeer(Resource &resource, int node)
{
    DrbdSide &side = resource.side(node);
    if (side.connection >= Connection::WFReportParams
        || side.connection == Connection::Unconfigured)
        return;
    if (side.running.fencePeer == "stonith")
        return powerFencePeer(node);
    const int status = runOutdateHandler(resource, node);
    m_log.logHelperCall(resource, node, "fence-peer", status);
    if (status == 0) {
        m_log.line(resource, node, "fence-peer helper broken, returned 0");
        return;
    }
    if (status == 6)
        side.disk = Disk::Outdated;
    else
        side.peerDisk = status == 3 ? Disk::Inconsistent : Disk::Outdated;
    if (status != 6 && side.suspended) {
        side.suspended = false;
        if (side.generations.bitmap == 0)
            beginGeneration(resource, node);
    }
}

// One fence operation serves all the resources that wait for it. Exit status 7 resumes their I/O.
void Replication::powerFencePeer(int node)
{
    const int life = m_world.node(node).boots;
    if (std::exchange(m_fencingSince[node], life) == life)
        return;
    fenceNode(node, [this, node](bool fenced) {
        m_fencingSince.erase(node);
        for (Resource &resource : m_world.resources) {
            DrbdSide &side = resource.side(node);
            if (!side.suspended || connected(side.connection))
                continue;
            m_log.logHelperCall(resource, node, "fence-peer", fenced ? 7 : 1);
            if (fenced) {
                side.peerDisk = Disk::Outdated;
                resumeIo(resource, node);
            }
        }
    });
}

// Returns the handler's exit status for the kernel: 0 no handler, 3 the peer is already
// inconsistent, 4 it is now outdated, 5 it is unreachable, 6 it refuses because it is Primary.
int Replication::runOutdateHandler(Resource &resource, int node)
{
    DrbdSide &peer = resource.side(World::peerOf(node));
    if (resource.side(node).running.fencePeer.empty())
        return 0;
    if (!clusterPath(m_world) || peer.connection == Connection::Unconfigured)
        return 5;
    if (peer.role == Role::Primary)
        return 6;
    if (peer.disk <= Disk::Inconsistent)
        return 3;
    peer.disk = Disk::Outdated;
    return 4;
}

Replication::Refusal Replication::resumeIo(Resource &resource, int node)
{
    DrbdSide &side = resource.side(node);
    if (side.suspended && !connected(side.connection) && side.generations.bitmap == 0)
        beginGeneration(resource, node);
    side.suspended = false;
    return std::nullopt;
}

} // namespace Lab
