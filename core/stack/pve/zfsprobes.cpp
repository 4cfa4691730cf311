// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/zfsprobes.h"

#include "core/parse/zfs.h"
#include "core/provider/answers.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
QByteArray zfsScriptStart(const MachineContext &context)
{
    return "k=" + rooted(context, u"/proc/spl/kstat/zfs"_s)
        + "; pve=" + rooted(context, u"/etc/pve"_s) + R"sh(
[ -d "$k" ] || grep -qs '^zfspool:' "$pve/storage.cfg" || exit 0
)sh";
}

// Since ZFS 0.8 the kernel reports the health of a pool without taking a lock. The zfs and zpool
// commands can block forever on a suspended pool, so they are not run then.
QByteArray zfsPoolsScript(const MachineContext &context)
{
    return zfsScriptStart(context) + R"sh(found=; suspended=
for f in "$k"/*/state; do
 { read -r health <"$f"; } 2>/dev/null || continue
 pool=${f%/state}; found=1
 printf '%s\t%s\n' "${pool##*/}" "$health"
 [ "$health" != SUSPENDED ] || suspended=1
done
[ -z "$suspended" ] || exit 0
[ -n "$found" ] || zpool list -H -o name,health || exit
exec zfs list -Hp -d 0 -o name,used,avail
)sh";
}

// Listing snapshots is slow, and is needed only while a source node cannot report its jobs.
QByteArray zfsReplicasScript(const MachineContext &context)
{
    return zfsScriptStart(context) + R"sh(grep -qs '"online": *0' "$pve/.members" || exit 0
grep -qs '^local:' "$pve/replication.cfg" || exit 0
grep -qs SUSPENDED "$k"/*/state && exit 0
snapshots=$(zfs list -H -t snapshot -o name) || exit
printf '%s\n' "$snapshots" | grep -F @__replicate_ || [ $? = 1 ]
)sh";
}
} // namespace

QList<Probe> zfsProbes(const MachineContext &context)
{
    Probe pools;
    pools.id = ProbeId(u"zfs-pools"_s);
    pools.source = u"zpool list; zfs list"_s;
    pools.script = zfsPoolsScript(context);
    pools.period = 60s;
    pools.timeout = 10s;
    pools.channel = ProbeChannel::Heavy;
    pools.facts = factsBy<parseZfsPools>;
    pools.refusal = QT_TRANSLATE_NOOP("Core", "The ZFS pools cannot be listed on %1");
    Probe replicas = pools;
    replicas.id = ProbeId(u"zfs-replicas"_s);
    replicas.source = u"zfs list -t snapshot"_s;
    replicas.script = zfsReplicasScript(context);
    replicas.period = 5min;
    replicas.timeout = 20s;
    replicas.follows = ProbeId(u"pve-members"_s);
    replicas.facts = factsBy<parseZfsReplicas>;
    replicas.refusal = QT_TRANSLATE_NOOP("Core", "The ZFS snapshots cannot be listed on %1");
    return {pools, replicas};
}
} // namespace Core
