// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/message.h"
#include "core/model/health/tone.h"

#include <QJsonObject>

namespace Core
{
struct ClusterView;

struct TopologyItem {
    QString name;
    Tone tone = Tone::Unknown;
    Message state = {};
    QString node = {}; // where a guest runs; empty if it does not, or if that is unknown
    bool isOutsideHa = false; // only for a guest; false in older records
    friend bool operator==(const TopologyItem &, const TopologyItem &) = default;
};

// The topology at one moment of an incident, as far as a report shows it.
struct IncidentTopology {
    QDateTime at = {}; // UTC; invalid if that moment was not observed
    QList<TopologyItem> machines = {};
    QList<TopologyItem> guests = {}; // a guest that runs on two nodes is listed twice
    QList<TopologyItem> replication = {};
    QJsonObject settings = {}; // see failoverSettingsOf()
    friend bool operator==(const IncidentTopology &, const IncidentTopology &) = default;
};

IncidentTopology incidentTopologyOf(const ClusterView &view, const QDateTime &at);

QJsonObject topologyToJson(const IncidentTopology &topology); // empty if it was not observed
IncidentTopology topologyFromJson(const QJsonObject &object);
} // namespace Core
