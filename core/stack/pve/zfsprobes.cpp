// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/zfsprobes.h"

#include "core/base/nodescript.h"
#include "core/parse/zfs.h"
#include "core/parse/zpoolstatus.h"
#include "core/provider/answers.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
QByteArray zfsScriptStart(const MachineContext &context)
{
    return "k=" + quotedRootPath(context, u"/proc/spl/kstat/zfs"_s)
        + "; pve=" + quotedRootPath(context, u"/etc/pve"_s) + R"sh(
[ -d "$k" ] || grep -qs '^zfspool:' "$pve/storage.cfg" || exit 0
)sh";
}

QByteArray zfsPoolsScript(const MachineContext &context)
{
    return zfsScriptStart(context) + nodeScript(u"zfs-pools.sh"_s).toUtf8();
}

QByteArray zfsReplicasScript(const MachineContext &context)
{
    return zfsScriptStart(context) + "exec perl -e " + quoted(nodeScript(u"zfs-replicas.pl"_s))
        + " -- " + quoted(context.rootPrefix) + ' ' + quoted(context.name.text());
}

// Recordings of release 1.0, and the read-only login that it installed, have only snapshot names.
QList<Fact> zfsReplicaFacts(const ProbeResult &result, const std::optional<Error> &failure)
{
    Observed<ZfsVolumes> volumes;
    if (failure || isZfsVolumeListing(result.output))
        volumes = parseObserved(result, failure, parseZfsVolumes);
    if (volumes.value && result.at.isValid())
        volumes.value->observedAt = result.at.addMSecs(-result.duration.count());
    return {parseObserved(result, failure, parseZfsReplicas), volumes};
}

// Keeps the load about the same for any number of snapshots; see docs/performance.md.
std::chrono::milliseconds pauseAfterVolumeListing(const ProbeResult &result)
{
    if (result.exitCode != 0)
        return result.duration > 10s ? 5min : 0min;
    if (!result.output.isEmpty() && !isZfsVolumeListing(result.output))
        return 5min; // the probe of release 1.0 has listed every snapshot
    // The duration of a small listing shows only how busy the node is.
    const ZfsListingSize size = sizeOfZfsListing(result.output);
    if (size.datasets < 50 && size.snapshots < 250)
        return 0ms;
    constexpr int pausePerDuration = 700; // at most 0.14 % of a core
    return std::min<std::chrono::milliseconds>(pausePerDuration * result.duration, 30min);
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
    pools.facts = parseFacts<parseZfsPools>;
    pools.refusal = QT_TRANSLATE_NOOP("Core", "The ZFS pools cannot be listed on %1");
    Probe status = pools;
    status.id = ProbeId(u"zfs-status"_s);
    status.source = u"zpool status -v"_s;
    status.script = zfsScriptStart(context) + "root=" + quoted(context.rootPrefix) + '\n'
        + (nodeScript(u"zfs-members.sh"_s) + nodeScript(u"zfs-status.sh"_s)).toUtf8();
    status.timeout = 20s;
    status.facts = parseFacts<parseZpoolStatus>;
    status.refusal = QT_TRANSLATE_NOOP("Core", "“zpool status” failed on %1");
    Probe replicas = pools;
    replicas.id = ProbeId(u"zfs-replicas"_s);
    replicas.source = u"zfs list -t snapshot"_s;
    replicas.script = zfsReplicasScript(context);
    replicas.pauseAfter = pauseAfterVolumeListing;
    replicas.outputCap = 1024 * 1024;
    replicas.timeout = 20s;
    replicas.follows = ProbeId(u"pve-members"_s);
    replicas.facts = zfsReplicaFacts;
    replicas.refusal = QT_TRANSLATE_NOOP("Core", "The ZFS snapshots cannot be listed on %1");
    return {pools, status, replicas};
}
} // namespace Core
