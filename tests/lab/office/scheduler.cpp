// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "office/scheduler.h"

#include "office/replication.h"

namespace Lab::Office
{
namespace
{
bool isReplicationDue(Host host, int guest, const ReplicationJob &job)
{
    const std::map<int, JobState> &states = host.local().jobs;
    if (!states.contains(guest))
        return true;
    const JobState &state = states.at(guest);
    const std::time_t period = std::time_t{60} * job.minutes;
    if (state.failures == 0)
        return host.wall() / period > state.lastTry / period;
    const int pause = 60 * (state.failures <= 3 ? 5 * state.failures : 30) / host.world().speed;
    return host.memory().corosync.seesPeer && host.wall() >= state.lastTry + pause;
}

void removeReplicationJob(Host host, int guest)
{
    for (const std::string &volume : host.guest(guest).replicatedVolumes()) {
        host.peer().local().pool.volumes.erase(volume);
        if (host.local().pool.volumes.contains(volume))
            host.local().pool.volumes.at(volume).snapshots.clear();
    }
    host.local().jobs.erase(guest);
    host.shared().jobs.erase(guest);
}

void runJobsAfter(Host host, int previous)
{
    const auto next = host.shared().jobs.upper_bound(previous);
    host.memory().schedulerBusy
        = next != host.shared().jobs.end() && host.runs("pvescheduler") && host.canWrite();
    if (!host.memory().schedulerBusy)
        return;
    const int guest = next->first;
    const ReplicationJob job = next->second;
    const bool isAvailable = host.guest(guest).node == host.id() && job.source == host.id()
        && !host.memory().migrationLocks.contains(guest);
    if (isAvailable && job.removed && host.reachesPeer())
        removeReplicationJob(host, guest);
    if (!isAvailable || job.removed || job.disabled || !isReplicationDue(host, guest, job))
        return runJobsAfter(host, guest);
    host.memory().migrationLocks.insert(guest);
    replicate(host, guest, [=](const std::string &) {
        host.memory().migrationLocks.erase(guest);
        runJobsAfter(host, guest);
    });
}
} // namespace

void runDueReplications(Host host)
{
    if (host.memory().schedulerBusy)
        return;
    for (auto &[guest, job] : host.shared().jobs) {
        if (host.guest(guest).node == host.id())
            job.source = host.id();
        else
            host.local().jobs.erase(guest);
    }
    runJobsAfter(host, 0);
}
} // namespace Lab::Office
