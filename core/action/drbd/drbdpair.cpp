// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/drbd/drbdpair.h"

#include "core/action/steps/steps.h"

#include <algorithm>

namespace Core
{
namespace
{
std::optional<DrbdSyntax> syntaxOf(const DrbdStatus &status)
{
    const auto release
        = [&status](const char *begin) { return status.version.startsWith(QLatin1String(begin)); };
    if (release("9") && !status.stub)
        return DrbdSyntax::Since9;
    if (release("8.4."))
        return DrbdSyntax::Since84;
    return release("8.3.") || release("8.2.") || release("8.0.")
        ? std::optional(DrbdSyntax::Before84)
        : std::nullopt;
}

DrbdSide sideOn(const ClusterSnapshot &snapshot, const NodeName &node, const ResourceName &resource)
{
    DrbdSide side;
    side.node = node;
    const DrbdStatus *status = freshFact(snapshot, node, &Machine::drbd);
    if (!status)
        return side;
    const Machine machine = snapshot.machines.value(node);
    side.syntax = syntaxOf(*status);
    side.state = worstVolumeOn(snapshot, node, resource);
    side.evidence = side.state ? evidenceOf(machine, *side.state) : machine.drbd.evidence;
    return side;
}

bool matchesResourceName(const DrbdResource &volume, const ResourceName &name)
{
    return !volume.name.isEmpty()
        && (volume.name == name
            || name.text() == volume.name.text() + u'/' + QString::number(volume.volume));
}

// Prefers the worst disk state, then a busy volume.
std::optional<DrbdResource> worstVolumeOf(const QList<DrbdResource> &volumes)
{
    const auto rank = [](const DrbdResource &volume) {
        const DrbdPeer peer = volume.peers.value(0);
        return std::pair(std::min(volume.disk, peer.disk),
                         peer.connection == DrbdConnection::Connected);
    };
    const auto worst = std::min_element(
        volumes.cbegin(), volumes.cend(),
        [&rank](const DrbdResource &a, const DrbdResource &b) { return rank(a) < rank(b); });
    return worst == volumes.cend() ? std::nullopt : std::optional(*worst);
}

Message missingResourceText(const DrbdSide &local, const DrbdStatus &status,
                            const ResourceName &resource)
{
    if (status.stub)
        return Message::tr("the DRBD state on %1 is unknown", {local.node.text()});
    const bool nameless = std::ranges::any_of(
        status.resources, [](const DrbdResource &volume) { return volume.name.isEmpty(); });
    if (!local.state && nameless)
        return Message::tr("drbdadm on %1 has not reported its device names yet",
                           {local.node.text()});
    if (!local.state)
        return Message::tr("%1 has no resource %2", {local.node.text(), resource.text()});
    if (!local.syntax)
        return Message::tr(
            "the DRBD version on %1 is unknown, so the command syntax cannot be determined",
            {local.node.text()});
    if (local.connection() == DrbdConnection::Unknown || local.role() == Role::Unknown
        || local.disk() == DiskState::Unknown)
        return Message::tr("the state of %1 on %2 is unknown",
                           {resource.text(), local.node.text()});
    return {};
}

Message sideProblemOf(const ClusterSnapshot &snapshot, const DrbdSide &local,
                      const ResourceName &resource)
{
    if (!snapshot.machines.contains(local.node))
        return Message::tr("%1 is not a machine in this cluster", {local.node.text()});
    if (!isMachineReachable(snapshot.machines.value(local.node)))
        return Message::tr("unknown: %1 is unreachable", {local.node.text()});
    const DrbdStatus *status = freshFact(snapshot, local.node, &Machine::drbd);
    if (!status)
        return Message::tr("the DRBD state on %1 is unknown", {local.node.text()});
    return missingResourceText(local, *status, resource);
}

// DRBD 9 may have further peers; all plans use the first one with a disk. A peer is identified by
// its host name, which may include a domain.
bool isFirstPeer(const DrbdSide &side, const NodeName &other)
{
    const auto host = [](const NodeName &name) { return name.text().section(u'.', 0, 0); };
    return !side.state || side.state->peers.size() < 2
        || host(side.state->peers.first().node) == host(other);
}

Message drbd9ProblemOf(const DrbdPair &pair)
{
    for (const DrbdSide *side : {&pair.local, &pair.peer}) {
        if (side->syntax != DrbdSyntax::Since9)
            continue;
        if (!isFirstPeer(*side, side == &pair.local ? pair.peer.node : pair.local.node))
            return Message::tr(
                "%1 has several peers on %2, and the first is not the other node of this cluster",
                {pair.name.text(), side->node.text()});
    }
    return {};
}
} // namespace

DrbdConnection DrbdSide::connection() const
{
    return state && !state->peers.isEmpty() ? state->peers.first().connection
                                            : DrbdConnection::Unknown;
}

Role DrbdSide::role() const
{
    return state ? state->role : Role::Unknown;
}

DiskState DrbdSide::disk() const
{
    return state ? state->disk : DiskState::Unknown;
}

Role DrbdPair::peerRole() const
{
    if (peer.role() != Role::Unknown)
        return peer.role();
    return isConnected(local.connection()) ? local.state->peers.first().role : Role::Unknown;
}

DiskState DrbdPair::peerDisk() const
{
    if (peer.disk() != DiskState::Unknown)
        return peer.disk();
    return isConnected(local.connection()) ? local.state->peers.first().disk : DiskState::Unknown;
}

// The local side's view of its peer has the same weight as the peer's report. If they disagree, the
// worse case is assumed.
std::optional<bool> DrbdPair::bothPrimary() const
{
    if (local.role() == Role::Secondary)
        return false;
    if (local.role() != Role::Primary)
        return std::nullopt;
    const bool seen = isConnected(local.connection());
    if (seen && local.state->peers.first().role == Role::Primary)
        return true;
    if (peerRole() == Role::Unknown)
        return std::nullopt;
    return peerRole() == Role::Primary;
}

QList<EvidenceRef> DrbdPair::evidence() const
{
    QList<EvidenceRef> all;
    for (const DrbdSide *side : {&local, &peer}) {
        if (!side->evidence.machine.isEmpty())
            all << side->evidence;
    }
    return all;
}

QString DrbdPair::statusCommandLine() const
{
    return local.syntax == DrbdSyntax::Since9
        ? QStringLiteral("drbdsetup status ") + withoutVolume(name).text()
        : QStringLiteral("cat /proc/drbd");
}

QList<DrbdResource> volumesOf(const ClusterSnapshot &snapshot, const NodeName &node,
                              const ResourceName &resource)
{
    const DrbdStatus *status = freshFact(snapshot, node, &Machine::drbd);
    QList<DrbdResource> volumes = status ? status->resources : QList<DrbdResource>();
    volumes.removeIf(
        [&resource](const DrbdResource &volume) { return !matchesResourceName(volume, resource); });
    return volumes;
}

std::optional<DrbdResource> worstVolumeOn(const ClusterSnapshot &snapshot, const NodeName &node,
                                          const ResourceName &resource)
{
    return worstVolumeOf(volumesOf(snapshot, node, resource));
}

DrbdPair pairOf(const ClusterSnapshot &snapshot, const NodeName &node, const ResourceName &resource)
{
    DrbdPair pair;
    pair.name = resource;
    pair.local = sideOn(snapshot, node, resource);
    pair.peer = sideOn(snapshot, peerOf(snapshot, node), resource);
    pair.minor = pair.local.state ? pair.local.state->minor : -1;
    pair.volumes = volumesOf(snapshot, node, resource);
    pair.trouble = sideProblemOf(snapshot, pair.local, resource);
    if (pair.trouble.isEmpty())
        pair.trouble = drbd9ProblemOf(pair);
    return pair;
}

ResourceUse resourceUseOf(const ClusterSnapshot &snapshot, const DrbdPair &pair)
{
    ResourceUse all = resourceUseOf(snapshot, pair.name, pair.minor);
    for (const DrbdResource &volume : pair.volumes) {
        if (volume.minor == pair.minor)
            continue;
        const ResourceUse more = resourceUseOf(snapshot, pair.name, volume.minor);
        all.groupsKnown = all.groupsKnown && more.groupsKnown;
        all.guestsKnown = all.guestsKnown && more.guestsKnown;
        all.groups << more.groups;
        for (const GuestDisk &disk : more.disks) {
            if (!all.disks.contains(disk))
                all.disks << disk;
        }
        all.guests << more.guests;
    }
    all.groups.removeDuplicates();
    std::sort(all.guests.begin(), all.guests.end());
    all.guests.erase(std::unique(all.guests.begin(), all.guests.end()), all.guests.end());
    return all;
}

const DrbdResourceConfig *configOf(const ClusterSnapshot &snapshot, const NodeName &node,
                                   const ResourceName &resource)
{
    const DrbdConfig *config = freshFact(snapshot, node, &Machine::drbdConfig);
    return config ? resourceNamed(*config, withoutVolume(resource)) : nullptr;
}

ResourceName withoutVolume(const ResourceName &resource)
{
    return ResourceName(resource.text().section(u'/', 0, 0));
}

ResourceName withPeerSuffix(const DrbdSide &side, const ResourceName &resource)
{
    const NodeName peer = side.state ? side.state->peers.value(0).node : NodeName();
    if (side.syntax != DrbdSyntax::Since9 || peer.isEmpty())
        return resource;
    const QString name = withoutVolume(resource).text();
    return ResourceName(name + u':' + peer.text() + resource.text().sliced(name.size()));
}

ResourceName connectionNameOf(const DrbdSide &side, const ResourceName &resource)
{
    const bool several = side.state && side.state->peers.size() > 1;
    return several ? withPeerSuffix(side, resource) : resource;
}

Command showCommand(const DrbdSide &side, const ResourceName &resource, int minor)
{
    const QString show = QStringLiteral("show");
    return {QStringLiteral("drbdsetup"),
            side.syntax == DrbdSyntax::Before84
                ? QStringList{QStringLiteral("/dev/drbd%1").arg(minor), show}
                : QStringList{show, withoutVolume(resource).text()}};
}

Command drbdadm(DrbdSyntax syntax, const QString &verb, const ResourceName &resource,
                const QStringList &options)
{
    const bool first = syntax == DrbdSyntax::Before84 && !options.isEmpty();
    const QStringList args = first
        ? QStringList{QStringLiteral("--")} + options + QStringList{verb, resource.text()}
        : QStringList{verb} + options + QStringList{resource.text()};
    return {QStringLiteral("drbdadm"), args};
}
} // namespace Core
