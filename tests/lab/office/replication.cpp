// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "office/replication.h"

#include "office/zfs.h"
#include "render/text.h"

#include <algorithm>
#include <utility>

namespace Lab::Office
{
namespace
{
struct JobRun {
    Host host;
    int guest;
    Done done;
    std::vector<std::string> volumes = host.guest(guest).replicatedVolumes();
    Time began = host.now();
    // At a high speed, two runs can begin within a second.
    std::time_t stamp = std::max(host.wall(), state().lastSync + 1);
    std::string snapshot = snapshotName(guest, stamp);

    JobState &state() const { return host.local().jobs[guest]; }
    std::string &logFile() const
    {
        return host.machine().logs[stringPrintf("var/log/pve/replicate/%d-0", guest)];
    }
    void log(const std::string &text) const
    {
        logFile() += stringPrintf("%s %d-0: %s\n", host.timestamp().c_str(), guest, text.c_str());
    }

    void end(const std::string &error) const
    {
        state().pid = 0;
        state().duration = (host.now() - began) / host.world().speed;
        state().error = error;
        state().failures = error.empty() ? 0 : state().failures + 1;
        log(error.empty() ? "end replication job" : "end replication job with error: " + error);
        if (!error.empty())
            host.warn("pvescheduler",
                      stringPrintf("%d-0: got unexpected replication job error - %s", guest,
                                   error.c_str()));
        done(error);
    }

    void keepOnly(Host node, const std::string &kept) const
    {
        for (auto &[name, volume] : node.local().pool.volumes) {
            if (has(volumes, name) && findSnapshot(volume, kept))
                std::erase_if(volume.snapshots, [&kept](const Snapshot &one) {
                    return one.name != kept && isJobSnapshot(one);
                });
        }
    }

    void prepare() const
    {
        if (!host.reachesPeer()) {
            log(transferError(host));
            return end("command '/usr/bin/ssh -e none -o 'BatchMode=yes' root@"
                       + host.peer().machine().drbdAddress
                       + " -- pvesr prepare-local-job' failed: exit code 255");
        }
        for (const Host node : {host, host.peer()})
            keepOnly(node, snapshotName(guest, state().lastSync));
        for (const std::string &volume : volumes) {
            if (!host.local().pool.volumes.contains(volume))
                return end("zfs error: cannot open 'rpool/data/" + volume
                           + "': dataset does not exist");
            if (host.peer().local().pool.volumes.contains(volume) && !commonSnapshot(host, volume))
                return end("No common base snapshot on volume(s) local-zfs:" + volume);
        }
        for (const std::string &volume : volumes) {
            log("create snapshot '" + snapshot + "' on local-zfs:" + volume);
            takeSnapshot(host, volume, snapshot);
        }
        send(0);
    }

    void send(std::size_t index) const
    {
        const std::string &volume = volumes[index];
        const Snapshot *base = commonSnapshot(host, volume);
        log(base ? "incremental sync 'local-zfs:" + volume + "' (" + base->name + " => " + snapshot
                    + ")"
                 : "full sync 'local-zfs:" + volume + "' (" + snapshot + ")");
        host.after(transferTime(host, volume), [run = *this, index] { run.receive(index); });
    }

    void receive(std::size_t index) const
    {
        const auto hasSnapshot = [this](const std::string &name) {
            const std::map<std::string, Volume> &local = host.local().pool.volumes;
            return local.contains(name) && findSnapshot(local.at(name), snapshot);
        };
        if (!std::ranges::all_of(volumes, hasSnapshot))
            return end("zfs error: snapshot '" + snapshot + "' does not exist");
        if (const std::string error = transferError(host); !error.empty()) {
            log(error);
            for (const std::string &volume : volumes)
                host.local().pool.volumes.at(volume).snapshots.pop_back();
            return end("command 'set -o pipefail && pvesm export local-zfs:" + volumes[index]
                       + " zfs - -with-snapshots 1 -snapshot " + snapshot + "' failed: exit code "
                       + (host.reachesPeer() ? "1" : "255"));
        }
        sendVolume(host, volumes[index]);
        if (index + 1 < volumes.size())
            return send(index + 1);
        // After a failover, the job does not know its base, which stays until the next run.
        if (std::exchange(state().lastSync, stamp) != 0)
            keepOnly(host, snapshot);
        host.after(1s, [run = *this] {
            if (run.host.reachesPeer())
                run.keepOnly(run.host.peer(), run.snapshot);
            run.end({});
        });
    }
};
} // namespace

std::string snapshotName(int guest, std::time_t time)
{
    return stringPrintf("__replicate_%d-0_%lld__", guest, static_cast<long long>(time));
}

void replicate(Host host, int guest, const Done &done)
{
    const JobRun run{host, guest, done};
    run.state().pid = host.newPid();
    run.state().lastTry = run.stamp;
    run.state().lastNode = host.id();
    run.logFile().clear();
    run.log("start replication job");
    host.after(1s, [run] { run.prepare(); });
}
} // namespace Lab::Office
