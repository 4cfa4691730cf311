// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "fencing.h"
#include "guesthost.h"
#include "membership.h"
#include "pmxcfs.h"
#include "qdisk.h"
#include "replication.h"
#include "rgmanager.h"
#include "world.h"

#include <functional>

namespace Lab
{

// The simulated daemons that run on a node and stop with it.
struct Daemons {
    Membership &membership;
    Fencing &fencing;
    ResourceGroups &groups;
    Replication &replication;
    GuestHost &guests;
    Pmxcfs &pmxcfs;
    QuorumDisk &qdisk;
};

enum class Halt { PowerOff, Reboot };

// The software of the nodes, if it is not Proxmox VE 3.
class OperatingSystem
{
public:
    virtual ~OperatingSystem() = default;
    virtual void boot(int node) = 0;
    virtual void crash(int node) = 0; // also at the end of a shutdown
    virtual void shutDown(int node, Halt halt, const std::function<void()> &then) = 0;
};

// Power, boot and halt of the three machines, and the order in which a node's daemons start.
class Machines
{
public:
    Machines(World &world, EventQueue &queue, Daemons daemons);
    void install(OperatingSystem &system) { m_system = &system; }
    bool runsProxmox3() const { return m_system == nullptr; }

    void reset(int node); // immediate; the node boots again
    void powerOff(int node, Absence absence); // immediate
    void powerOn(int node); // does nothing without mains power
    void shutDown(int node); // clean shutdown
    void reboot(int node); // clean reboot
    void cutMains(int node, bool withBmc);
    void restoreMains(int node);

    void resetQuorum();
    void cutQuorumMains();
    void bootQuorum();

    void startCluster(int node); // cman, qdiskd, fenced, rgmanager, one after the other
    void stopCluster(int node); // rgmanager and its guests first
    void killCman(int node);
    // The steps of the init scripts. Each returns an error message, or an empty string.
    std::string startCman(int node);
    std::string startQdiskd(int node);
    void startFenced(int node); // joins the domain if FENCE_JOIN is set
    void stopFenced(int node); // leaves the domain
    void leaveCluster(int node, bool removed);
    void startGroups(int node);
    void skipWait(int node); // like typing "yes" on the console

private:
    void goDown(Node &node, Stage next, Absence absence);
    using Step = std::function<void(int node)>;
    void stopServices(int node, Halt halt, const Step &then);
    void leaveClusterCleanly(int node);
    bool isEmpty(int node) const;
    void runWhenTrue(const std::function<bool(int)> &so, int node, const Step &then);
    void completeBoot(int node);
    void awaitPeer(int node);
    void startOnboot(int node, int triesLeft);
    void scheduleOnNode(int node, Time delay, std::function<void(int)> action);

    World &m_world;
    EventQueue &m_queue;
    Daemons m_daemons;
    OperatingSystem *m_system = nullptr;
    Alarm m_quorumBoot;
};

} // namespace Lab
