// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "drbdlog.h"
#include "drbdrefusal.h"
#include "guesthost.h"
#include "world.h"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace Lab
{

// A write by a guest, with the volume's content mark on each disk that received it.
struct VolumeWrite {
    struct Copy {
        int node = 0;
        std::uint64_t before = 0;
        std::uint64_t after = 0;
    };
    std::string volume; // "GROUP/VOLUME"
    std::vector<Copy> copies;
    int writer = 0; // the node
};

// Simulates DRBD 8.3: connections, generations, resynchronisation and the guests' writes.
class Replication
{
public:
    // The error as drbdsetup prints it. A refused operation changes nothing.
    using Refusal = std::optional<std::string>;

    Replication(World &world, EventQueue &queue);

    // Advances counters and progress to the current time, under the state that applied until now.
    void advance();
    void review();

    // Startup and shutdown of a node.
    void bringUp(int node); // loads the module, then attaches and connects the resources
    // The init script waits for the peer forever (wfc-timeout 0), or for one minute if the node was
    // already degraded (degr-wfc-timeout). Then become-primary-on both applies.
    bool isPeerWaitOver(int node, Time since) const;
    void becomePrimary(int node);
    void forget(int node); // the machine went down without a shutdown
    void bringDown(int node); // clean shutdown: the peer is notified

    // Role changes.
    Refusal makePrimary(Resource &resource, int node);
    // --overwrite-data-of-peer: declares the local data good, whatever its state.
    Refusal forcePrimary(Resource &resource, int node);
    Refusal makeSecondary(Resource &resource, int node);
    // Connection control.
    Refusal disconnect(Resource &resource, int node);
    Refusal connect(Resource &resource, int node, bool discardMyData);
    // Disk control.
    Refusal detach(Resource &resource, int node);
    Refusal attach(Resource &resource, int node);
    Refusal createMetaData(Resource &resource, int node);
    Refusal outdate(Resource &resource, int node);
    // drbdadm up and down: the disk and the connection together.
    Refusal bringResourceUp(Resource &resource, int node);
    Refusal bringResourceDown(Resource &resource, int node);
    // Resynchronisation.
    Refusal invalidate(Resource &resource, int node);
    Refusal invalidateRemote(Resource &resource, int node);
    Refusal verify(Resource &resource, int node);
    Refusal pause(Resource &resource, int node, bool paused);
    // Applies the syncer options from the node's file.
    void applySyncerOptions(Resource &resource, int node);
    // Applies all options from the file, and reconnects if the network options have changed.
    Refusal adjust(Resource &resource, int node);
    Refusal resumeIo(Resource &resource, int node);

    // LVM on the device. Metadata is written to both disks, or only to the local one.
    Refusal createVolume(Resource &resource, int node, const LogicalVolume &volume);
    Refusal removeVolume(Resource &resource, int node, const std::string &name);
    // Extends the volume and keeps its content.
    Refusal extendVolume(Resource &resource, int node, const std::string &name, std::uint64_t kib);
    // A write by a guest or a mounted file system. The node must be Primary.
    void write(Resource &resource, int node, const std::string &name, std::uint64_t kib);
    // Overwrites the volume with a copy, as dd does. The volume must be active.
    bool overwrite(Resource &resource, int node, const std::string &name, std::uint64_t mark);
    // An empty name means every volume. Returns false if one of them is in use.
    bool activate(Resource &resource, int node, const std::string &name, bool on);
    // A command that reads the device keeps it from becoming Secondary meanwhile.
    void holdOpen(Resource &resource, int node, Time until);

    // Fault injection. Sets the difference, in KiB, that the next verification will find.
    void setHiddenDifference(Resource &resource, std::uint64_t kib)
    {
        m_hidden[resource.name] = kib;
    }
    // The disk returns errors from now on, and is not read again until it is replaced.
    void failDisk(Resource &resource, int node);
    void replaceDisk(Resource &resource, int node);
    // Simulates both sides writing these amounts as disconnected Primaries, then reconnecting.
    void divergeBy(Resource &resource, std::uint64_t firstKiB, std::uint64_t secondKiB);
    // Simulates another cluster's data: the sides have no generation in common.
    void makeUnrelated(Resource &resource, int node);

    // Lets a test check that no write was lost.
    std::function<void(const VolumeWrite &)> onWrite;

    // The "stonith" handler: runs fence_node for the peer of that node, and reports its success.
    std::function<void(int node, const std::function<void(bool)> &done)> fenceNode;
    // The current rate of a resynchronisation or verification, in KiB/s.
    int rateOf(const Resource &resource) const;

private:
    struct Timers {
        explicit Timers(EventQueue &queue)
            : loss{{Alarm(queue), Alarm(queue)}}, step{{Alarm(queue), Alarm(queue)}},
              fence{{Alarm(queue), Alarm(queue)}}, handshake(queue), phase(queue), done(queue)
        {
        }
        std::array<Alarm, 2> loss; // detects a lost connection by timeout
        std::array<Alarm, 2> step; // ends a transient connection or disk state
        std::array<Alarm, 2> fence; // the fence-peer handler returns
        Alarm handshake;
        Alarm phase;
        Alarm done;
    };
    Timers &timers(const Resource &resource);
    static Alarm &alarmOfNode(std::array<Alarm, 2> &alarms, int node)
    {
        return alarms.at(static_cast<std::size_t>(node - 1));
    }
    // Whether both sides are up and can reach each other.
    bool reachable(const Resource &resource) const;
    bool linked(const Resource &resource) const; // reachable, and both sides are at least Connected
    bool heldOpen(const Resource &resource, int node) const;
    Time lastReceiveTime(const Resource &resource, int node) const;
    int writers(const Resource &resource, int node) const;
    std::uint64_t newUuid();
    void beginGeneration(Resource &resource, int node);
    static void moveBitmapToHistory(Generations &generations);

    void advanceWrites(const Guest &guest, const GuestDisk &disk, int node, Time elapsed);
    // Returns the throughput of the node's disk in KiB/s.
    int diskRate(const Resource &resource, int node) const;
    std::uint64_t writtenBy(const Guest &guest, const GuestDisk &disk, int node, Time elapsed);
    static void markOutOfSync(const Resource &resource, DrbdSide &side, std::uint64_t kib);
    // If `content` is given, the whole volume is overwritten.
    void writeVolume(Resource &resource, int node, const std::string &name, std::uint64_t kib,
                     std::optional<std::uint64_t> content = std::nullopt);
    std::string defaultWriteVolume(const Resource &resource, int node) const;
    void writeMetaData(Resource &resource, int node);
    static void copyVolumes(const DrbdSide &from, DrbdSide &to);
    void mapVolumes(Resource &resource);
    void advanceSync(Resource &resource, Time elapsed);
    void countSynced(DrbdSide &side, std::uint64_t kib, Time elapsed);
    void countInFlight(Resource &resource);
    void failWriters(Resource &resource);

    void reviewLoss(Resource &resource);
    void reviewHandshake(Resource &resource);
    void reviewPhase(Resource &resource);
    void reviewPauses(Resource &resource);
    void reviewSync(Resource &resource);
    void mirrorPeers(Resource &resource);

    void lose(Resource &resource, int node, Connection how);
    void noteLoss(const Resource &resource, int node);
    void notifyPeerOfLeave(Resource &resource, int node);
    void lostContact(Resource &resource, int node, Disk before);
    void advanceDisconnect(Resource &resource, int node);
    void startFencing(Resource &resource, int node);
    void fencePeer(Resource &resource, int node);
    void powerFencePeer(int node);
    int runOutdateHandler(Resource &resource, int node);

    void beginHandshake(Resource &resource);
    void nextPhase(Resource &resource);
    void negotiate(Resource &resource);
    void attached(Resource &resource, int node);
    // Returns the outcome of the handshake from node 1's point of view.
    int compareDrbdSides(Resource &resource);
    int resolveSplitByPolicy(Resource &resource, const struct Comparison &found);
    bool tryDemoteLoser(Resource &resource, int node);
    void act(Resource &resource, int outcome);
    void disconnectBothSides(Resource &resource, const std::string &why);
    void establish(Resource &resource);
    void exchangeBitmaps(Resource &resource, int source, bool full);
    void beginSync(Resource &resource);
    void startFullSync(Resource &resource, int source);
    void setPaused(DrbdSide &side, bool paused);
    bool mustWait(const Resource &resource, int node) const;
    void finishRun(Resource &resource);
    void finishVerification(Resource &resource);
    void finishResync(Resource &resource);
    void abortRun(Resource &resource);
    void logDone(Resource &resource);

    Disk diskAfterAttach(const DrbdSide &side) const;
    void loseDisk(Resource &resource, int node);
    Refusal refuse(Resource &resource, int node, StateError error);
    Refusal primaryRefusal(Resource &resource, int node);
    Refusal resyncRefusal(Resource &resource, int node);
    void setRole(Resource &resource, int node, Role role);

    World &m_world;
    EventQueue &m_queue;
    DrbdLog m_log;
    std::map<int, int> m_fencingSince; // by node: the value of Node::boots while its handler runs
    Time m_advanced{0};
    std::uint64_t m_writes = 0; // makes each write unique
    std::map<std::pair<std::string, int>, std::uint64_t> m_writeCarry;
    std::map<std::string, std::uint64_t> m_syncCarry;
    std::map<std::string, std::uint64_t> m_hidden;
    std::map<std::string, std::unique_ptr<Timers>> m_timers;
};

} // namespace Lab
