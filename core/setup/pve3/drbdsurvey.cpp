// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve3/drbdsurvey.h"

#include "core/parse/drbdadmstate.h"
#include "core/setup/commonsettings.h"
#include "core/setup/pve3/records.h"
#include "core/setup/unuseddisk.h"

#include <algorithm>

namespace Core::Pve3
{
using namespace Qt::StringLiterals;

namespace
{
constexpr qint64 mebibyte = 1024LL * 1024;

constexpr auto storageSurvey = R"sh(sed -n 's/^lvm: */storage /p' /etc/pve/storage.cfg
for resource in $(drbdResources); do
  fact drbd-resource "$resource"
  fact "$resource-state" "$(for query in cstate role dstate; do required drbdadm $query $resource; done | tr '\n' ' ')"
done
holds drbd-files grep -rs '^[[:space:]]*resource ' /etc/drbd.conf /etc/drbd.d
)sh";

// Runs after the probes of the disk, which set $stable.
constexpr auto partitionSurvey = R"sh(for number in 1 2; do
  case $stable in '') break;; */by-*/*) part=$stable-part$number;; *[0-9]) part=${stable}p$number;; *) part=$stable$number;; esac
  fact partition "$(blkid -p -o value -s PART_ENTRY_NAME "$part")"
  [ "$(blkid -p -o value -s TYPE "$part")" != drbd ] || fact metadata r$number
  [ ! -s /etc/drbd.d/r$number.res ] || fact resource-file r$number
done
grep -q '^lvm: *drbd2$' /etc/pve/storage.cfg || encoded lvm-conf cat /etc/lvm/lvm.conf
)sh";

QList<DrbdadmState> volumeStatesOn(const SetupState &state, const NodeName &node,
                                   const QString &resource)
{
    return parseDrbdadmStates(state.of(node).facts.value(resource + u"-state"_s).value(0));
}

ReplicaState replicaStateOn(const SetupState &state, const NodeName &node, const QString &resource)
{
    const QList<DrbdadmState> volumes = volumeStatesOn(state, node, resource);
    if (std::ranges::all_of(volumes, &DrbdadmState::isInSync))
        return ReplicaState::InSync;
    if (std::ranges::any_of(volumes, &DrbdadmState::isResyncing)
        && std::ranges::none_of(volumes, &DrbdadmState::isMissingDisk))
        return ReplicaState::Syncing;
    const DrbdadmState &first = volumes.constFirst();
    if (volumes.size() == 1 && first.connection == DrbdConnection::Connected
        && first.hasDisks(DiskState::Inconsistent, DiskState::Inconsistent))
        return ReplicaState::Empty;
    return ReplicaState::Degraded;
}
} // namespace

QByteArray drbdSurvey(const SetupNode &node)
{
    const QString disk = node.settings[diskSetting()];
    return storageSurvey + unusedDiskSurvey(disk) + (disk.isEmpty() ? "" : partitionSurvey);
}

QString diskOf(const SetupState &state, const NodeName &node)
{
    const QString found = surveyedDisk(state.of(node)).device;
    return found.isEmpty() ? state.spec.node(node).settings[diskSetting()] : found;
}

QList<NodeName> nodesWithoutFact(const SetupState &state, const char *fact, const QString &value)
{
    QList<NodeName> nodes = state.spec.nodeNames();
    nodes.removeIf(
        [&](const NodeName &node) { return state.of(node).values(fact).contains(value); });
    return nodes;
}

// Partitions left by an earlier installation count as data.
QList<NodeName> nodesToPartition(const SetupState &state)
{
    QList<NodeName> nodes = state.spec.nodeNames();
    nodes.removeIf([&state](const NodeName &node) {
        return readNodeRecord(state, node, u"storage"_s) == diskOf(state, node).section(u'/', -1)
            && state.of(node).values("partition") == QStringList{u"binome-r1"_s, u"binome-r2"_s};
    });
    return nodes;
}

// GPT takes the first and the last MiB.
qint64 partitionMebibytes(const SetupState &state)
{
    const qint64 smaller = std::min(surveyedDisk(state.of(state.spec.nodes[0].name)).size,
                                    surveyedDisk(state.of(state.spec.nodes[1].name)).size);
    return std::max<qint64>(0, smaller / mebibyte - 2) / 2;
}

bool hasDrbdStorage(const SetupState &state, int number)
{
    return state.of(state.spec.nodes[0].name).values("storage").contains(u"drbd%1"_s.arg(number));
}

// Returns the less advanced state of the two nodes, because they are surveyed at different times.
ReplicaState replicaStateOf(const SetupState &state, const QString &resource)
{
    return std::min(replicaStateOn(state, state.spec.nodes[0].name, resource),
                    replicaStateOn(state, state.spec.nodes[1].name, resource));
}

bool isDualPrimary(const SetupState &state, const QString &resource)
{
    const DrbdadmState volume
        = volumeStatesOn(state, state.spec.nodes[0].name, resource).constFirst();
    return volume.role == Role::Primary && volume.peerRole == Role::Primary;
}
} // namespace Core::Pve3
