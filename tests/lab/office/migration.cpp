// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "office/migration.h"

#include "office/guests.h"
#include "office/replication.h"
#include "office/zfs.h"
#include "render/text.h"

namespace Lab::Office
{
namespace
{
struct GuestMove {
    Host host;
    int guest;
    Done done;
    std::string task;
    bool wasRunning = host.state().runsOn(guest, host.id());
    bool isLive = wasRunning && !host.guest(guest).isContainer;
    bool isReplicated = host.shared().jobs.contains(guest);
    int peerBoot = host.peer().machine().boots;
    Time began = host.now();
    bool hasTarget = false; // the incoming process has been started

    void log(const std::string &text) const { host.logTask(task, host.timestamp() + " " + text); }

    std::string duration() const
    {
        const auto seconds = static_cast<int>((host.now() - began) / 1s);
        return stringPrintf("(duration 00:%02d:%02d)", seconds / 60, seconds % 60);
    }

    void end(const std::string &error) const
    {
        host.memory().migrationLocks.erase(guest);
        host.endTask(task, error);
        done(error);
    }

    void abort(const std::string &reason) const
    {
        log("ERROR: " + reason);
        log("ERROR: migration aborted " + duration() + ": " + reason);
        if (!host.state().runsOn(guest, host.peer().id()))
            host.peer().memory().guests.erase(guest);
        if (host.memory().corosync.quorate && host.guest(guest).lock == "migrate")
            host.guest(guest).lock.clear();
        if (wasRunning && !isLive && !host.memory().guests.contains(guest))
            return startGuest(host, guest, [move = *this](const std::string &) {
                move.end("migration aborted");
            });
        end("migration aborted");
    }

    std::string obstacle() const
    {
        if (host.memory().cancelledMigrations.contains(guest)
            || host.peer().machine().boots != peerBoot
            || (isLive && !host.memory().guests.contains(guest))
            || (hasTarget && !host.peer().memory().guests.contains(guest)))
            return "online migrate failure - aborting";
        if (!host.memory().corosync.quorate || !host.peer().memory().corosync.quorate)
            return noQuorumError;
        for (const std::string &volume : host.guest(guest).volumes()) {
            if (!host.local().pool.volumes.contains(volume))
                return "zfs error: cannot open 'rpool/data/" + volume + "': dataset does not exist";
        }
        return transferError(host);
    }

    Done continuation(void (GuestMove::*step)() const) const
    {
        return [move = *this, step](const std::string &error) {
            const std::string reason = error.empty() ? move.obstacle() : error;
            return reason.empty() ? (move.*step)() : move.abort(reason);
        };
    }

    void prepare() const
    {
        host.memory().cancelledMigrations.erase(guest);
        if (const std::string reason = obstacle(); !reason.empty())
            return abort(reason);
        if (!host.guest(guest).lock.empty())
            return abort(lockError(host.guest(guest)));
        if (isLive)
            return copyDisks();
        shutDownGuest(host, guest, continuation(&GuestMove::copyDisks));
    }

    void copyDisks() const
    {
        GuestConfig &config = host.guest(guest);
        log("starting migration of " + config.label() + " to node '" + host.peer().name() + "' ("
            + host.peer().machine().drbdAddress + ")");
        if (config.hasBindMount)
            return abort("cannot migrate local bind mount point 'mp0'");
        config.lock = "migrate";
        const Done next = continuation(isLive ? &GuestMove::startTarget : &GuestMove::handOver);
        if (isReplicated)
            return replicate(host, guest, next);
        Time copying{0};
        for (const std::string &volume : config.volumes())
            copying += transferTime(host, volume);
        host.after(copying, [next] { next({}); });
    }

    void startTarget() const
    {
        const Host target = host.peer();
        log("starting " + host.guest(guest).label() + " on remote node '" + target.name() + "'");
        const std::string error = resourceError(target, guest);
        target.endTask(target.beginTask("qmstart", guest), error);
        if (!error.empty()) {
            log("[" + target.name() + "] " + error);
            return abort("online migrate failure - remote command failed with exit code 255");
        }
        target.memory().guests[guest] = {.pid = host.newPid(),
                                         .since = host.now(),
                                         .run = host.memory().guests.at(guest).run,
                                         .incoming = true};
        // QEMU exits when its incoming connection breaks.
        target.when(
            [source = host, id = guest] { return !source.memory().migrationLocks.contains(id); },
            [target, id = guest] {
                if (!target.state().runsOn(id, target.id()))
                    target.memory().guests.erase(id);
            });
        log(stringPrintf("starting online/live migration on unix:/run/qemu-server/%d.migrate",
                         guest));
        GuestMove started = *this;
        started.hasTarget = true;
        started.copyMemory(0);
    }

    void copyMemory(int sentMiB) const
    {
        constexpr int rateMiB = 400;
        const int totalMiB = host.guest(guest).memoryMiB;
        if (const std::string reason = obstacle(); !reason.empty())
            return abort(reason);
        if (sentMiB >= totalMiB) {
            log(stringPrintf("average migration speed: %d.0 MiB/s - downtime 64 ms", rateMiB));
            log("migration status: completed");
            return handOver();
        }
        log(stringPrintf("migration active, transferred %d.0 MiB of %d.0 MiB VM-state, %d.0 MiB/s",
                         sentMiB, totalMiB, rateMiB));
        host.after(1s, [move = *this, sentMiB] { move.copyMemory(sentMiB + rateMiB); });
    }

    // The old copy of a replicated disk keeps the writes that followed its last snapshot.
    void handOver() const
    {
        const Host target = host.peer();
        GuestConfig &config = host.guest(guest);
        for (const std::string &volume : config.volumes()) {
            target.local().pool.volumes[volume] = host.local().pool.volumes.at(volume);
            if (!isReplicated || !has(config.replicatedVolumes(), volume))
                host.local().pool.volumes.erase(volume);
        }
        if (isReplicated) {
            target.local().jobs[guest] = host.local().jobs.at(guest);
            host.shared().jobs.at(guest).source = target.id();
        }
        config.node = target.id();
        config.lock.clear();
        if (isLive) {
            target.memory().guests.at(guest).incoming = false;
            host.memory().guests.erase(guest);
        } else if (wasRunning) {
            startGuest(target, guest, [](const std::string &) {});
        }
        host.note(config.label() + " moved to " + target.name());
        host.after(4s, [move = *this] { move.finish(); });
    }

    void finish() const
    {
        if (wasRunning && !host.state().runsOn(guest, host.peer().id()) && !isLive) {
            log("ERROR: migration finished with problems " + duration());
            return end("migration problems");
        }
        log("migration finished successfully " + duration());
        end({});
    }
};
} // namespace

void migrateGuest(Host host, int guest, const Done &done)
{
    const GuestConfig &config = host.guest(guest);
    if (!config.lock.empty())
        return done(lockError(config));
    const std::string task = host.beginTask(config.isContainer ? "vzmigrate" : "qmigrate", guest);
    const Time limit = host.now() + 10s;
    const auto isFree = [=] {
        const auto job = host.shared().jobs.find(guest);
        const bool isHeld = host.memory().heldGuests.contains(guest)
            && job != host.shared().jobs.end() && job->second.disabled;
        return !isHeld && !host.memory().migrationLocks.contains(guest);
    };
    host.when([=] { return isFree() || host.now() >= limit; },
              [=] {
                  if (isFree() && host.memory().migrationLocks.insert(guest).second)
                      return GuestMove{host, guest, done, task}.prepare();
                  const std::string error = stringPrintf(
                      "can't lock file '/var/lock/pve-manager/pve-migrate-%d' - got timeout",
                      guest);
                  host.endTask(task, error);
                  done(error);
              });
}
} // namespace Lab::Office
