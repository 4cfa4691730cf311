// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "world.h"

#include <functional>
#include <map>
#include <memory>

namespace Lab
{

// QEMU on the nodes: a guest boots, runs, and dies with its node. Nothing here stops a guest from
// being started twice; that is the cluster's business.
class GuestHost
{
public:
    GuestHost(World &world, EventQueue &queue);

    // Runs as a qmstart task. False when the node does not run or refuses.
    bool start(int vmid, int node);
    // The process alone, for a caller that has its own task and has checked startRefusal().
    void launch(int vmid, int node);
    // What `qm start` says when it cannot; empty when it can. The node runs.
    std::string startRefusal(const Guest &guest, int node) const;
    void stop(int vmid, int node);
    // qemu-server has ended it, and puts away what it used; a guest that ends by itself leaves it.
    void putAway(int vmid, int node);
    std::function<void(int vmid, int node)> onPutAway;
    void stopAll(int node);
    void shutDown(int vmid, int node); // asks the guest; one that does not run does not hear it
    // As rgmanager's agent and a node's own shutdown do: asked first, after the limit ended.
    void endWithin(int vmid, int node, Time limit);
    bool isEnding(int vmid) const;
    void restart(int vmid, int node); // its reset button
    void set(int vmid, int node, GuestState state); // paused, I/O error
    bool storageUsable(const Guest &guest, int node) const;
    int freeMemoryMiB(int node) const;

    // A process that waits for a guest to come.
    void await(int vmid, int node);
    // The guest goes on there, after a silence.
    void handOver(int vmid, int from, int to, Time silence);

private:
    void finishShutdown(int vmid, int node);
    std::string diskRefusal(const GuestDisk &disk, int node) const;
    void logStart(int vmid, int node, const std::string &refusal);
    Time bootTime(int node);
    void bootAfter(int vmid, int node, Time delay);
    void moveConfig(Guest &guest, int node);

    World &m_world;
    EventQueue &m_queue;
    std::map<std::pair<int, int>, std::unique_ptr<Alarm>> m_boots;
    std::map<std::pair<int, int>, std::unique_ptr<Alarm>> m_shutdowns;
    std::map<std::pair<int, int>, std::unique_ptr<Alarm>> m_endings;
};

bool alive(GuestState state);
// The node that runs it, or 0; the lower one when both do.
int hostOf(const Guest &guest);
bool runsOn(const Guest &guest, int node);
// A process of it has its disk open: also the one that waits for a guest that is being moved.
bool holdsVolume(const Guest &guest, int node);
// A guest or a mounted file system has the volume open on that node.
bool isOpen(const World &world, const Resource &resource, int node, const std::string &volume);
// It executes and has come up: somebody inside answers.
bool answers(const Guest &guest, int node, Time now);

} // namespace Lab
