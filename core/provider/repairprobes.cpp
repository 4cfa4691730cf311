// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/provider/repairprobes.h"

#include "core/parse/df.h"
#include "core/parse/repairrecordjson.h"
#include "core/parse/taskindex.h"
#include "core/provider/answers.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

Probe repairRecordsProbe(const MachineContext &context)
{
    const QString folder = QString::fromLatin1(repairRecordFolder);
    Probe probe;
    probe.id = ProbeId(u"repair-records"_s);
    probe.source = folder;
    probe.script = "d=" + quotedRootPath(context, folder) + R"(
[ -d "$d" ] || exit 0
cd "$d" || exit
set -- repair-*.json
[ -e "$1" ] || exit 0
exec cat -- "$@"
)";
    probe.period = 2s;
    probe.outputCap = 1024 * 1024;
    probe.channel = ProbeChannel::Slow;
    // The parent exists before the first repair creates the folder.
    probe.traces = fileTraces(context, {folder, folder.section(u'/', 0, -2)}, 60s);
    probe.facts = parseFacts<parseRepairRecords>;
    return probe;
}

// df hangs on a dead network mount, so those are only listed. Its exit status also reports a
// single mount that it may not read.
Probe fileSystemsProbe(const MachineContext &context)
{
    Probe probe;
    probe.id = ProbeId(u"file-systems"_s);
    probe.source = u"df -P -T -k -l"_s;
    probe.script = "m=" + quotedRootPath(context, u"/proc/mounts"_s) + R"(
[ ! -r "$m" ] || while read -r device point type rest; do
 case $type in nfs|nfs4|cifs|smb3|ceph|glusterfs|9p|autofs|ramfs|fuse.*)
  printf '%s\n' "$device $type - - - - $point";;
 esac
done <"$m"
rows=$(df -P -T -k -l)
[ -n "$rows" ] && printf '%s\n' "$rows"
)";
    probe.period = 60s;
    probe.timeout = 15s;
    probe.channel = ProbeChannel::Heavy;
    probe.facts = parseFacts<parseDf>;
    return probe;
}

Probe guestTasksProbe(const MachineContext &context)
{
    const QString folder = u"/var/log/pve/tasks"_s;
    Probe probe;
    probe.id = ProbeId(u"guest-tasks"_s);
    probe.source = folder + u"/index"_s;
    probe.script = "d=" + quotedRootPath(context, folder) + R"(
set --
for f in "$d/index.1" "$d/index" "$d/active"; do [ -e "$f" ] && set -- "$@" "$f"; done
[ $# -gt 0 ] || exit 0
grep -a -h -E '^UPID:.*:(qm|vz)(start|stop|shutdown|m?igrate):' -- "$@"
[ $? -lt 2 ]
)";
    probe.period = 2s;
    probe.channel = ProbeChannel::Slow;
    probe.traces = fileTraces(context, {probe.source, folder, u"/var/run/qemu-server"_s}, 5min);
    probe.facts = parseFacts<parseTaskIndex>;
    return probe;
}
} // namespace Core
