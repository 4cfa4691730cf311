// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "mechanisms/world.h"
#include "office/state.h"

#include <functional>
#include <string>

namespace Lab::Office
{
using namespace std::chrono_literals;

class Cluster;

// Called when an operation has ended. The error is empty after a success.
using Done = std::function<void(const std::string &error)>;

// One node of the cluster, as its programs see it. Cheap to copy.
class Host
{
public:
    Host(Cluster &cluster, int id) : m_cluster(&cluster), m_id(id) { }

    int id() const { return m_id; }
    Host peer() const { return {*m_cluster, World::peerOf(m_id)}; }
    Cluster &cluster() const { return *m_cluster; }
    World &world() const;
    State &state() const;
    Node &machine() const { return world().node(m_id); }
    const std::string &name() const { return machine().name; }
    NodeState &local() const { return state().node(m_id); }
    Memory &memory() const { return local().memory; }
    SharedFiles &shared() const; // to be changed only if canWrite()
    GuestConfig &guest(int guestId) const { return shared().guests.at(guestId); }

    Time now() const;
    std::time_t wall() const { return world().wallOn(m_id, now()); }
    std::string timestamp() const; // "2027-01-02 03:04:05"
    int newPid() const { return world().nextPid += 7; }
    bool runs(const std::string &unit) const;
    bool canWrite() const; // to /etc/pve
    bool reachesPeer() const; // over the cable for migration and replication

    // The action waits while the node hangs, and is dropped if the node goes down.
    void after(Time delay, const std::function<void()> &action) const;
    void when(const std::function<bool()> &condition, const std::function<void()> &action) const;

    void log(const std::string &program, const std::string &text) const;
    void warn(const std::string &program, const std::string &text) const;
    void note(const std::string &text) const; // in the lab's own log

    std::string beginTask(const std::string &type, int guestId) const;
    void logTask(const std::string &task, const std::string &line) const;
    void endTask(const std::string &task, const std::string &error) const;

private:
    Cluster *m_cluster;
    int m_id;
};
} // namespace Lab::Office
