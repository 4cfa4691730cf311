// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "office/backups.h"

#include "office/guests.h"
#include "render/text.h"

#include <utility>

namespace Lab::Office
{
namespace
{
constexpr std::time_t backupPeriod = 3600;

void writeBackupLog(Host host, int guest, const std::string &line)
{
    host.machine().logs["var/log/vzdump/" + backupLogName(host.guest(guest))]
        = host.timestamp() + " " + line + "\n";
    host.local().backupLogTimes[guest] = host.wall();
    if (const std::optional<Backup> &backup = host.memory().backup)
        host.logTask(backup->task, line);
}

void logBackupResult(Host host, int guest, const std::string &error)
{
    writeBackupLog(host, guest,
                   error.empty()
                       ? stringPrintf("INFO: Finished Backup of VM %d (00:00:12)", guest)
                       : stringPrintf("ERROR: Backup of VM %d failed - %s", guest, error.c_str()));
}

void endGuestBackup(Host host, const std::string &error)
{
    Backup &backup = host.memory().backup.value();
    GuestConfig &guest = host.guest(backup.guests.front());
    if (guest.lock == "backup" && guest.node == host.id() && host.memory().corosync.quorate)
        guest.lock.clear();
    logBackupResult(host, guest.id, error);
    backup.hasErrors = backup.hasErrors || !error.empty();
    backup.guests.pop_front();
}

std::string backupError(Host host, const GuestConfig &guest)
{
    if (guest.node != host.id())
        return stringPrintf("unable to find VM '%d'", guest.id);
    return host.memory().corosync.quorate ? lockError(guest) : noQuorumError;
}

void backUpNextGuest(Host host)
{
    const Backup &backup = host.memory().backup.value();
    if (backup.guests.empty()) {
        host.endTask(backup.task, backup.hasErrors ? "job errors" : "");
        return host.memory().backup.reset();
    }
    GuestConfig &guest = host.guest(backup.guests.front());
    if (const std::string error = backupError(host, guest); !error.empty()) {
        endGuestBackup(host, error);
        return backUpNextGuest(host);
    }
    guest.lock = "backup";
    writeBackupLog(host, guest.id,
                   stringPrintf("INFO: Starting Backup of VM %d (%s)", guest.id,
                                guest.isContainer ? "lxc" : "qemu"));
    host.after(12s, [host, pid = backup.pid] {
        if (host.memory().backup.value_or(Backup()).pid != pid)
            return;
        endGuestBackup(host, {});
        backUpNextGuest(host);
    });
}
} // namespace

std::string backupLogName(const GuestConfig &guest)
{
    return stringPrintf("%s-%d.log", guest.isContainer ? "lxc" : "qemu", guest.id);
}

void logEarlierBackup(Host host, int guest)
{
    logBackupResult(host, guest, {});
}

void runDueBackup(Host host)
{
    if (std::exchange(host.memory().backupsCheckedAt, host.wall()) / backupPeriod
        != host.wall() / backupPeriod)
        startBackup(host);
}

void startBackup(Host host)
{
    if (host.memory().backup)
        return;
    Backup backup{.task = host.beginTask("vzdump", 0), .pid = host.world().nextPid};
    for (const auto &[id, guest] : host.shared().guests) {
        if (guest.node == host.id())
            backup.guests.push_back(id);
    }
    host.memory().backup = backup;
    host.note("backup started");
    backUpNextGuest(host);
}

void stopBackup(Host host)
{
    std::optional<Backup> &backup = host.memory().backup;
    if (!backup)
        return;
    endGuestBackup(host, "interrupted by signal");
    host.endTask(backup->task, "interrupted by signal");
    backup.reset();
}
} // namespace Lab::Office
