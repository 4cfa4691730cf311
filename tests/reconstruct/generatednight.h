// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentrecord.h"
#include "core/model/facts/clustersnapshot.h"

namespace Testing
{
// Three to six faults, repairs and commands on the training cluster, in virtual time, with a record
// of what really happened. That record does not depend on the product's model.
struct GeneratedNight {
    struct Episode {
        QString name;
        QString node; // the chosen node, even if the fault concerns none
        bool isFault = true; // false: an orderly command that harms nothing
        QDateTime from = {};
        QDateTime repaired = {};
        QDateTime settled = {}; // its guests are back on their own nodes
    };
    struct Outage {
        QString guest;
        QDateTime from; // the first lost ping
        QDateTime until = {}; // the start of its process
        QString startedOn = {}; // empty: it was only paused
    };
    struct Poll {
        QDateTime at;
        Core::SnapshotPtr snapshot;
    };

    explicit GeneratedNight(quint32 seed);

    QList<Episode> episodes;
    QList<Outage> outages;
    QList<Poll> polls;
    QList<Core::IncidentRecord> logged; // rebuilt at the end
    QStringList story; // for a failure message
};
} // namespace Testing
