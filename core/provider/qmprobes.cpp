// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/provider/qmprobes.h"

#include "core/base/nodescript.h"
#include "core/parse/guestfiles.h"
#include "core/parse/guestneeds.h"
#include "core/parse/gueststorage.h"
#include "core/parse/qm.h"
#include "core/provider/answers.h"
#include "core/provider/repairprobes.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
QByteArray runningScript(const MachineContext &context)
{
    return "R=" + quotedRootPath(context, QStringLiteral("/proc"))
        + "; D=" + quotedRootPath(context, QStringLiteral("/var/run/qemu-server"))
        + "; G=" + quotedRootPath(context, QStringLiteral("/sys/fs/cgroup")) + "\n"
        + nodeScript(u"running-guests.sh"_s).toUtf8();
}

QByteArray statesScript(const MachineContext &context)
{
    return "f=" + quotedRootPath(context, QStringLiteral("/etc/pve/.rrd")) + "; node="
        + quoted(context.name.text()) + "\n" + nodeScript(u"guest-states.sh"_s).toUtf8();
}

// pmxcfs counts the changes of its files, and "vmlist" covers every guest's configuration. Without
// the counters, the output differs each time, so that the probes that follow this one still run.
QByteArray versionsScript(const MachineContext &context)
{
    return "f=" + quotedRootPath(context, u"/etc/pve/.version"_s) + R"sh(
[ -r "$f" ] || { echo $$; exit; }
exec grep -E '^"(starttime|vmlist|storage.cfg|replication.cfg|corosync.conf)"' "$f"
)sh";
}

// One grep over the few files of all guests. A folder without guests is not an error.
QByteArray bootScript(const MachineContext &context)
{
    return "cd " + quotedRootPath(context, QStringLiteral("/etc/pve/nodes")) + R"( || exit 1
set --
for f in */qemu-server/*.conf */openvz/*.conf */lxc/*.conf; do [ -f "$f" ] && set -- "$@" "$f"; done
[ $# -gt 0 ] || exit 0
grep -H -E '^(onboot:|ONBOOT=|\[)' -- "$@"
[ $? -lt 2 ]
)";
}

QByteArray storageScript(const MachineContext &context)
{
    return "cd " + quotedRootPath(context, QStringLiteral("/etc/pve")) + " || exit 1\n"
        + nodeScript(u"guest-storage.sh"_s).toUtf8();
}

// At most five lines per file, because cpuinfo repeats itself for each CPU. The list of online CPUs
// ("0-7") turns the idle time in /proc/uptime into a percentage.
QByteArray capacityScript(const MachineContext &context)
{
    return "cd " + quotedRootPath(context, QStringLiteral("/proc")) + R"( || exit 1
set -- meminfo cpuinfo
[ -r ../sys/devices/system/cpu/online ] && set -- "$@" ../sys/devices/system/cpu/online
[ -r spl/kstat/zfs/arcstats ] && set -- "$@" spl/kstat/zfs/arcstats
exec grep -h -m 5 -E '^(MemTotal|MemFree|MemAvailable|Buffers|Cached|model name|size |c_min |[0-9][-,0-9]*$)' "$@"
)";
}

Probe configVersionsProbe(const MachineContext &context)
{
    Probe probe;
    probe.id = ProbeId(u"pve-versions"_s);
    probe.source = u"/etc/pve/.version"_s;
    probe.script = versionsScript(context);
    probe.period = 10s;
    probe.channel = ProbeChannel::Slow;
    probe.traces = clusterFileTraces(context);
    probe.traces.cacheLifetime = 55s;
    return probe;
}

QList<Fact> pvestatdFacts(const ProbeResult &result, const std::optional<Error> &failure)
{
    return {parseObserved(result, failure, parseQemuStates),
            parseObserved(result, failure, parsePveUsage)};
}

Probe qemuStatesProbe(const MachineContext &context)
{
    Probe probe;
    probe.id = ProbeId(u"qemu-states"_s);
    probe.source = u"/etc/pve/.rrd"_s;
    probe.script = statesScript(context);
    probe.period = 10s;
    probe.channel = ProbeChannel::Slow;
    probe.traces = systemJournalTraces(context, 25s);
    probe.facts = pvestatdFacts;
    probe.refusal = QT_TRANSLATE_NOOP("Core", "pmxcfs does not report the guest states on %1");
    return probe;
}

Probe qmListProbe(const ProbeId &placements, const MachineContext &context)
{
    Probe list;
    list.id = ProbeId(u"qm-list"_s);
    list.source = u"qm list"_s;
    list.script = "exec qm list";
    list.period = 60s;
    list.timeout = 30s;
    list.channel = ProbeChannel::Heavy;
    // qm takes a second of CPU time. Its list changes only with a guest's file or process.
    list.follows = placements;
    list.traces = fileTraces(context, {u"/var/run/qemu-server"_s}, 24h);
    list.facts = parseFacts<parseQmList>;
    list.refusal = QT_TRANSLATE_NOOP("Core", "qm cannot list the guests of %1");
    return list;
}
} // namespace

QList<Probe> qmProbes(const MachineContext &context)
{
    Probe placements;
    placements.id = ProbeId(u"vmlist"_s);
    placements.source = u"/etc/pve/.vmlist"_s;
    placements.script = "exec cat " + quotedRootPath(context, u"/etc/pve/.vmlist"_s);
    placements.period = 2s;
    placements.channel = ProbeChannel::Slow;
    placements.traces = clusterFileTraces(context);
    placements.facts = parseFacts<parseVmlist>;
    placements.refusal = QT_TRANSLATE_NOOP("Core", "/etc/pve/.vmlist cannot be read on %1");
    Probe running = placements;
    running.id = ProbeId(u"running-guests"_s);
    running.source = u"/var/run/qemu-server"_s;
    running.script = runningScript(context);
    running.traces = fileTraces(context,
                                {u"/var/run/qemu-server"_s, u"/sys/fs/cgroup/lxc"_s,
                                 u"/sys/fs/cgroup/systemd/lxc"_s, u"/proc/vz/fairsched"_s},
                                60s);
    running.traces.whole = u"/reported"_s; // the kernel reports each exit; see traces.pl
    running.facts = parseFacts<parseRunningGuests>;
    running.refusal = nullptr;
    const Probe versions = configVersionsProbe(context);
    placements.follows = versions.id;
    placements.traces.cacheLifetime = 5min;
    Probe boot = placements;
    boot.id = ProbeId(u"boot-guests"_s);
    boot.source = u"/etc/pve/nodes"_s;
    boot.script = bootScript(context);
    boot.period = 10s;
    boot.setting = true;
    // Each file costs several calls into pmxcfs. A new QEMU process also invalidates the cached
    // output, because only the lock in the guest's file distinguishes a migration from a guest that
    // runs twice.
    boot.follows = versions.id;
    boot.traces
        = fileTraces(context, {u"/var/run/qemu-server"_s, u"/var/lib/pve-cluster"_s}, 30min);
    boot.facts = parseFacts<parseBootGuests>;
    boot.refusal = QT_TRANSLATE_NOOP("Core", "Cannot read the guest configuration files on %1");
    Probe storage = boot;
    storage.id = ProbeId(u"guest-storage"_s);
    storage.source = u"/etc/pve"_s;
    storage.script = storageScript(context);
    storage.facts = parseFacts<parseGuestStorage>;
    Probe capacity = capacityProbe(ProbeId(u"capacity"_s), context);
    capacity.period = 60s;
    capacity.follows = running.id;
    return {placements,
            running,
            versions,
            boot,
            storage,
            capacity,
            qmListProbe(placements.id, context),
            qemuStatesProbe(context),
            guestTasksProbe(context)};
}

Probe capacityProbe(const ProbeId &id, const MachineContext &context)
{
    Probe probe;
    probe.id = id;
    probe.source = u"/proc/meminfo"_s;
    probe.script = capacityScript(context);
    probe.period = 30s;
    probe.channel = ProbeChannel::Slow;
    probe.setting = true;
    probe.facts = parseFacts<parseCapacity>;
    probe.refusal = QT_TRANSLATE_NOOP("Core", "/proc/meminfo cannot be read on %1");
    return probe;
}
} // namespace Core
