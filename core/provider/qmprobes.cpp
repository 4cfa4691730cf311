// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/provider/qmprobes.h"

#include "core/parse/guestfiles.h"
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
// Each guest whose pid file names a live process, without a process of its own for each, and each
// container: one of LXC has a control group while it runs, and those of OpenVZ the kernel lists
// itself, where Proxmox VE 3 looks, too (PVE/OpenVZ.pm, check_running). What may
// not be read is a failure, never "no guest". The number of a QEMU that died may belong to
// something else by now, so the process must have QEMU's name where the kernel tells one.
QByteArray runningScript(const MachineContext &context)
{
    return "R=" + rooted(context, QStringLiteral("/proc"))
        + "; D=" + rooted(context, QStringLiteral("/var/run/qemu-server"))
        + "; G=" + rooted(context, QStringLiteral("/sys/fs/cgroup")) + R"(
lost() { echo "cannot read $1" >&2; exit 1; }
[ -d "$R" ] || lost "$R"
if [ -d "$D" ]; then [ -r "$D" ] && [ -x "$D" ] || lost "$D"; fi
for f in "$D"/*.pid; do
 p=; c=; i=${f##*/}; i=${i%.pid}
 case $i in ''|*[!0-9]*) continue;; esac
 if [ -e "$f" ] && ! [ -r "$f" ]; then lost "$f"; fi
 { read -r p <"$f"; } 2>/dev/null
 case $p in ''|*[!0-9]*) continue;; esac
 [ -d "$R/$p" ] || continue
 { read -r c <"$R/$p/comm"; } 2>/dev/null
 case $c in ''|*kvm*|*qemu*) echo "$i";; esac
done
for d in "$G"/lxc/[0-9]* "$G"/systemd/lxc/[0-9]*; do
 if [ -d "$d" ]; then echo "${d##*/}"; fi
done
v=$R/vz/vestat
if [ -e "$v" ]; then
 [ -r "$v" ] || lost "$v"
 while read -r i c; do
  case $i in ''|*[!0-9]*) ;; *) echo "$i";; esac
 done <"$v"
fi
:
)";
}

// qm of Proxmox VE 3 says "running" of a guest that stands still in its process. What QEMU itself
// says is asked by pvestatd every 10 s, and pmxcfs keeps it for the whole cluster in lines
// "pve2.3-vm/ID:UPTIME:NAME:STATE:TEMPLATE:TIME:..." (pvestatd, update_qemu_status), from release 9
// on "pve-vm-9.0/ID:...". It tells of its node first, "pve2-node/NAME:UPTIME:LEVEL:TIME:...": when
// that is older than a minute, pvestatd waits for a storage, and nobody tells of the guests.
// The shell's own `read` would call into pmxcfs for each byte.
QByteArray statesScript(const MachineContext &context)
{
    return "f=" + rooted(context, QStringLiteral("/etc/pve/.rrd"))
        + "; node=" + quoted(context.name.text()) + R"(
[ -r "$f" ] || { echo "cannot read $f" >&2; exit 1; }
exec awk -F : -v node="$node" -v since=$((${BINOME_NOW:-$(date +%s)} - 60)) '
function isRecent(time) { return time ~ /^[0-9]+$/ && time + 0 >= since + 0 }
{ name = substr($1, index($1, "/") + 1) }
/^(pve2-node\/|pve-node-)/ && name == node && isRecent($4) { reports = 1 }
/^(pve2\.3-vm\/|pve-vm-)/ && isRecent($6) && $4 != "" && $4 != "stopped" {
 print name " qmpstatus: " $4
}
END { if (!reports) { print "pvestatd is silent" | "cat >&2"; exit 1 } }' "$f"
)";
}

// pmxcfs counts the changes of its files, and "vmlist" covers every guest's configuration. Without
// the counters, the output differs each time, so that the followers run.
QByteArray versionsScript(const MachineContext &context)
{
    return "f=" + rooted(context, u"/etc/pve/.version"_s) + R"sh(
[ -r "$f" ] || { echo $$; exit; }
exec grep -E '^"(starttime|vmlist|storage.cfg|replication.cfg|corosync.conf)"' "$f"
)sh";
}

// One grep over the few files of all guests; folders without a guest are none to be told of.
QByteArray bootScript(const MachineContext &context)
{
    return "cd " + rooted(context, QStringLiteral("/etc/pve/nodes")) + R"( || exit 1
set --
for f in */qemu-server/*.conf */openvz/*.conf */lxc/*.conf; do [ -f "$f" ] && set -- "$@" "$f"; done
[ $# -gt 0 ] || exit 0
grep -H -E '^(onboot:|ONBOOT=|\[)' -- "$@"
[ $? -lt 2 ]
)";
}

// Where the guests' disks lie, and what else decides whether they can be moved. A cluster without
// storage.cfg has the local folder alone.
QByteArray storageScript(const MachineContext &context)
{
    return "cd " + rooted(context, QStringLiteral("/etc/pve")) + R"( || exit 1
set --
for f in storage.cfg replication.cfg; do [ -e $f ] && set -- "$@" $f; done
if [ $# -gt 0 ]; then
 grep -H -E '^([a-z]+:|[[:blank:]]+((vgname|pool|nodes|target|schedule|remove_job)[[:blank:]]|(shared|disable)([[:blank:]]|$)))' "$@"
 [ $? -lt 2 ] || exit 1
fi
set --
for f in nodes/*/qemu-server/*.conf nodes/*/lxc/*.conf; do [ -f "$f" ] && set -- "$@" "$f"; done
[ $# -gt 0 ] || exit 0
grep -H -E '^((ide|sata|scsi|virtio|efidisk|tpmstate|hostpci|usb|serial|parallel|unused|net|mp)[0-9]+:|rootfs:|(memory|cpu|lock|vmstate|name|hostname|template):|\[)' -- "$@"
[ $? -lt 2 ]
)";
}

// At most five lines per file, because cpuinfo repeats itself for each CPU. The list of online CPUs
// ("0-7") turns the idle time in /proc/uptime into a percentage.
QByteArray capacityScript(const MachineContext &context)
{
    return "cd " + rooted(context, QStringLiteral("/proc")) + R"( || exit 1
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
    probe.traces = clusterFiles(context);
    probe.traces.stands = 55s;
    return probe;
}

Probe qemuStatesProbe(const MachineContext &context)
{
    Probe probe;
    probe.id = ProbeId(u"qemu-states"_s);
    probe.source = u"/etc/pve/.rrd"_s;
    probe.script = statesScript(context);
    probe.period = 10s;
    probe.channel = ProbeChannel::Slow;
    probe.traces = systemJournal(context, 25s);
    probe.facts = factsBy<parseQemuStates>;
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
    list.traces = tracesIn(context, {u"/var/run/qemu-server"_s}, 24h);
    list.facts = factsBy<parseQmList>;
    list.refusal = QT_TRANSLATE_NOOP("Core", "qm cannot list the guests of %1");
    return list;
}
} // namespace

QList<Probe> qmProbes(const MachineContext &context)
{
    Probe placements;
    placements.id = ProbeId(u"vmlist"_s);
    placements.source = u"/etc/pve/.vmlist"_s;
    placements.script = "exec cat " + rooted(context, u"/etc/pve/.vmlist"_s);
    placements.period = 2s;
    placements.channel = ProbeChannel::Slow;
    placements.traces = clusterFiles(context);
    placements.facts = factsBy<parseVmlist>;
    placements.refusal = QT_TRANSLATE_NOOP("Core", "/etc/pve/.vmlist cannot be read on %1");
    Probe running = placements;
    running.id = ProbeId(u"running-guests"_s);
    running.source = u"/var/run/qemu-server"_s;
    running.script = runningScript(context);
    running.traces = tracesIn(context,
                              {u"/var/run/qemu-server"_s, u"/sys/fs/cgroup/lxc"_s,
                               u"/sys/fs/cgroup/systemd/lxc"_s, u"/proc/vz/fairsched"_s},
                              60s);
    running.traces.whole = u"/reported"_s; // the kernel reports each exit; see traces.pl
    running.facts = factsBy<parseRunningGuests>;
    running.refusal = nullptr;
    const Probe versions = configVersionsProbe(context);
    placements.follows = versions.id;
    placements.traces.stands = 5min;
    Probe boot = placements;
    boot.id = ProbeId(u"boot-guests"_s);
    boot.source = u"/etc/pve/nodes"_s;
    boot.script = bootScript(context);
    boot.period = 10s;
    boot.setting = true;
    // Each file costs several calls into pmxcfs. A new QEMU process also renews the output, because
    // only the lock in its file distinguishes a migration from a guest that runs twice.
    boot.follows = versions.id;
    boot.traces = tracesIn(context, {u"/var/run/qemu-server"_s, u"/var/lib/pve-cluster"_s}, 30min);
    boot.facts = factsBy<parseBootGuests>;
    boot.refusal = QT_TRANSLATE_NOOP("Core", "Cannot read the guest configuration files on %1");
    Probe storage = boot;
    storage.id = ProbeId(u"guest-storage"_s);
    storage.source = u"/etc/pve"_s;
    storage.script = storageScript(context);
    storage.facts = factsBy<parseGuestStorage>;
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
    probe.facts = factsBy<parseCapacity>;
    probe.refusal = QT_TRANSLATE_NOOP("Core", "/proc/meminfo cannot be read on %1");
    return probe;
}
} // namespace Core
