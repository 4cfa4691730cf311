// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidenttopology.h"

#include "core/base/messagejson.h"
#include "core/incidents/failoverproofs.h"
#include "core/model/facts/powerproof.h"
#include "core/model/health/clusterview.h"

#include <QJsonArray>

#include <algorithm>
#include <array>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// In the order of Tone.
constexpr std::array topologyToneCodes{"neutral"_L1, "ok"_L1, "warning"_L1, "bad"_L1, "unknown"_L1};

Message topologyStateOf(const Machine &machine, const ClusterSnapshot &snapshot)
{
    if (isConfirmedOff(machine, snapshot))
        return Message::tr("powered off");
    if (!isMachineReachable(machine))
        return Message::tr("unreachable");
    switch (stateOf(machine, snapshot)) {
    case VerdictState::Ok:
        return Message::tr("online");
    case VerdictState::Unknown:
        return Message::tr("reachable, state unknown");
    case VerdictState::Warning:
    case VerdictState::Bad:
        break;
    }
    return Message::tr("reachable, degraded");
}

Message topologyStateOf(const GuestView &guest)
{
    if (guest.isSuspended)
        return Message::tr("suspended by DRBD");
    if (guest.state == GuestState::Running)
        return Message::tr("running");
    if (isHalted(guest.state))
        return Message::tr("paused");
    if (guest.state == GuestState::Unknown || guest.ownerLost)
        return Message::tr("unknown");
    return Message::tr("stopped");
}

QJsonArray topologyItemsToJson(const QList<TopologyItem> &items)
{
    QJsonArray array;
    for (const TopologyItem &item : items) {
        QJsonObject object{{u"name"_s, item.name},
                           {u"status"_s, topologyToneCodes[size_t(item.tone)]},
                           {u"state"_s, toJson(item.state)}};
        if (!item.node.isEmpty())
            object.insert(u"node"_s, item.node);
        if (item.isOutsideHa)
            object.insert(u"outsideHa"_s, true);
        array << object;
    }
    return array;
}

QList<TopologyItem> topologyItemsFromJson(const QJsonValue &array)
{
    QList<TopologyItem> items;
    for (const QJsonValue value : array.toArray()) {
        const auto code = std::ranges::find(topologyToneCodes, value[u"status"].toString());
        const bool known = code != topologyToneCodes.end();
        items << TopologyItem{.name = value[u"name"].toString(),
                              .tone
                              = known ? Tone(code - topologyToneCodes.begin()) : Tone::Unknown,
                              .state = messageFromJson(value[u"state"].toObject()),
                              .node = value[u"node"].toString(),
                              .isOutsideHa = value[u"outsideHa"].toBool()};
    }
    return items;
}
} // namespace

IncidentTopology incidentTopologyOf(const ClusterView &view, const QDateTime &at)
{
    IncidentTopology topology{.at = at, .settings = failoverSettingsOf(*view.snapshot)};
    for (const Machine &machine : view.snapshot->machines) {
        topology.machines << TopologyItem{.name = machine.name.text(),
                                          .tone = toneOf(stateOf(machine, *view.snapshot)),
                                          .state = topologyStateOf(machine, *view.snapshot)};
    }
    for (const GuestView &guest : view.guests) {
        TopologyItem item{.name = longGuestName(guest.id, guest.name),
                          .tone = guestTone(guest),
                          .state = topologyStateOf(guest),
                          .isOutsideHa = !guest.highlyAvailable};
        if (guest.hosts.isEmpty())
            topology.guests << item;
        for (const NodeName &host : guest.hosts) {
            item.node = host.text();
            topology.guests << item;
        }
    }
    for (const ReplicationView &resource : view.replication) {
        topology.replication << TopologyItem{.name = resource.name.text(),
                                             .tone = toneOf(resource.state),
                                             .state = resource.summary};
    }
    return topology;
}

QJsonObject topologyToJson(const IncidentTopology &topology)
{
    if (!topology.at.isValid())
        return {};
    return {{u"at"_s, topology.at.toUTC().toString(Qt::ISODateWithMs)},
            {u"machines"_s, topologyItemsToJson(topology.machines)},
            {u"guests"_s, topologyItemsToJson(topology.guests)},
            {u"replication"_s, topologyItemsToJson(topology.replication)},
            {u"settings"_s, topology.settings}};
}

IncidentTopology topologyFromJson(const QJsonObject &object)
{
    return {.at = QDateTime::fromString(object[u"at"].toString(), Qt::ISODateWithMs),
            .machines = topologyItemsFromJson(object[u"machines"]),
            .guests = topologyItemsFromJson(object[u"guests"]),
            .replication = topologyItemsFromJson(object[u"replication"]),
            .settings = object[u"settings"].toObject()};
}
} // namespace Core
