// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/drbdfencing.h"

#include "core/base/shortlist.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/facts/pacemakerdependencies.h"
#include "core/model/facts/resourceuse.h"
#include "core/model/health/drbdpolicy.h"
#include "core/model/health/hostfindings.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
constexpr auto handlerBanPrefix = "drbd-fence-by-handler-"_L1;

ResourceName resourceOfVolume(const ResourceName &volume)
{
    return ResourceName(volume.text().section(u'/', 0, 0));
}

bool suspendsOnPeerLoss(const ReplicationView &view, const NodeName &node,
                        const ClusterSnapshot &snapshot)
{
    const auto side = view.sides.constFind(node);
    return side != view.sides.cend() && side->role == Role::Primary
        && isConnected(connectionOf(*side))
        && peerFencingOf(view.name, snapshot) != PeerFencing::None;
}
} // namespace

PeerFencing peerFencingOf(const ResourceName &volume, const ClusterSnapshot &snapshot)
{
    for (const NodeFact<DrbdConfig> &node : reportsOfFact(snapshot, &Machine::drbdConfig)) {
        const DrbdResourceConfig *resource = resourceNamed(node.reported, resourceOfVolume(volume));
        if (!resource || !fencesPeer(*resource))
            continue;
        const DrbdSetting *handler = settingOf(*resource, u"handlers/fence-peer"_s);
        return handler && handler->value.contains(u"crm-fence-peer") ? PeerFencing::Constraint
                                                                     : PeerFencing::OtherHandler;
    }
    return PeerFencing::None;
}

// The handler recognizes only DRBD 8 and the guests of setup, which are named after their resource.
bool prefersGuestNode(const ResourceName &volume, const ClusterSnapshot &snapshot)
{
    const PacemakerConfig *cib = pacemakerConfigOf(snapshot);
    const QString &guest = volume.text();
    if (!cib || cib->resources.value(guest).agent != u"VirtualDomain"
        || cib->resources.value(guest).needs != QStringList{u"drbd-%1-clone"_s.arg(guest)})
        return false;
    return std::ranges::all_of(nodesOf(snapshot), [&](const NodeName &node) {
        const HostSettings *host = hostSettingsOf(machineOf(snapshot, node));
        const DrbdStatus *drbd = freshFact(snapshot, node, &Machine::drbd);
        const DrbdConfig *files = freshFact(snapshot, node, &Machine::drbdConfig);
        const DrbdResourceConfig *resource = files ? resourceNamed(*files, volume) : nullptr;
        const DrbdSetting *handler
            = resource ? settingOf(*resource, u"handlers/fence-peer"_s) : nullptr;
        return handler && handler->value.contains(u"/binome-crm-handler") && drbd
            && drbd->version.startsWith(u'8') && host && host->outdatedFenceHandlers.isEmpty()
            && host->missingFenceHandlers.isEmpty();
    });
}

bool isFenceHandlerBan(const PacemakerBan &ban)
{
    return ban.id.startsWith(handlerBanPrefix);
}

QStringList fenceHandlerConstraintsOn(const ResourceName &volume, const NodeName &node,
                                      const ClusterSnapshot &snapshot)
{
    QStringList ids;
    for (const PacemakerBan &ban : bindingBansOn(node, snapshot)) {
        if (!isFenceHandlerBan(ban))
            continue;
        // The id is that of the constraint's rule, or of the constraint.
        const QString prefix = handlerBanPrefix + resourceOfVolume(volume).text();
        const QString constraint = prefix + u'-' + ban.resource;
        if (ban.id == prefix + "-rule-"_L1 + ban.resource || ban.id == constraint)
            ids << constraint;
    }
    return ids;
}

bool isBannedByFenceHandler(const ResourceName &volume, const NodeName &node,
                            const ClusterSnapshot &snapshot)
{
    return !fenceHandlerConstraintsOn(volume, node, snapshot).isEmpty();
}

Message survivorPauseText(const NodeName &lost, const QList<GuestView> &guests,
                          const QList<ReplicationView> &replication,
                          const ClusterSnapshot &snapshot)
{
    const NodeName survivor = peerOf(snapshot, lost);
    QStringList resources;
    QStringList paused;
    bool areGuestsKnown = true;
    for (const ReplicationView &view : replication) {
        if (!suspendsOnPeerLoss(view, survivor, snapshot))
            continue;
        resources << view.name.text();
        const ResourceUse use = resourceUseOf(snapshot, view.name, view.minor);
        for (const GuestView &guest : guests) {
            if (!guest.hosts.contains(survivor))
                continue;
            areGuestsKnown = areGuestsKnown && use.guestsKnown;
            if (use.guests.contains(guest.id))
                paused << shortGuestName(guest.id, guest.name);
        }
    }
    if (!areGuestsKnown)
        return Message::tr(
            "DRBD pauses the disk I/O of any guest on %2 that uses %1, until %3 is confirmed down",
            {shortList(resources), survivor.text(), lost.text()});
    if (paused.isEmpty())
        return {};
    paused.removeDuplicates();
    return Message::tr("DRBD pauses the disk I/O of %1 on %2 until %3 is confirmed down",
                       {shortList(paused), survivor.text(), lost.text()});
}
} // namespace Core
