// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentstore.h"
#include "core/monitor/clustermonitor.h"
#include "tests/unit/incidents/incidentsample.h"
#include "tests/unit/provensample.h"

#include <QSignalSpy>

namespace Sample
{
using IncidentSample::at;

// A monitor with a clock that the test advances.
class TrackedCluster
{
public:
    explicit TrackedCluster(const Core::ClusterSnapshot &first = proven(), qint64 second = 0)
        : m_second(second), m_snapshot(std::make_shared<const Core::ClusterSnapshot>(first))
    {
        const auto log = [this](const QString &word) {
            return [this, word](const Core::IncidentRecord &record) {
                messages << word + u' ' + logText(record.title);
            };
        };
        QObject::connect(&store(), &Core::IncidentStore::opened, &monitor, log(u"opened"_s));
        QObject::connect(&store(), &Core::IncidentStore::worsened, &monitor, log(u"worsened"_s));
        QObject::connect(&store(), &Core::IncidentStore::ended, &monitor, log(u"ended"_s));
    }

    // Applies the state now, and keeps it for the given time.
    void show(const Core::ClusterSnapshot &state, qint64 seconds = 1)
    {
        const auto next
            = std::make_shared<const Core::ClusterSnapshot>(applied(state, QList<Core::Patch>()));
        monitor.update(next, diff(*std::exchange(m_snapshot, next), *next));
        for (qint64 i = 1; i < seconds; ++i) {
            ++m_second;
            monitor.update(m_snapshot, {});
        }
        ++m_second;
    }

    // The same with one poll a minute, for long periods.
    void showSparsely(const Core::ClusterSnapshot &state, qint64 seconds)
    {
        for (const qint64 end = m_second + seconds; m_second < end; m_second += 59)
            show(state);
    }

    bool open(const QString &file)
    {
        QSignalSpy loaded(&store(), &Core::IncidentStore::loaded);
        store().open(file);
        return loaded.wait();
    }

    Core::IncidentStore &store() { return monitor.incidents(); }
    Core::IncidentRecord latest() { return store().records().value(0); }
    qint64 second() const { return m_second; }

private:
    qint64 m_second;
    Core::SnapshotPtr m_snapshot;

public:
    QStringList messages;
    Core::ClusterMonitor monitor{
        m_snapshot, [this] { return at(m_second); },
        [](const Core::EvidenceRef &) { return std::optional(std::chrono::milliseconds(0)); },
        [](const Core::EvidenceRef &) { return QByteArray("1 X 4 node1\n2 M 8 node2\n"); }};
};

inline Core::ClusterSnapshot withSilentNode(int id, qint64 since,
                                            Core::ClusterSnapshot s = proven())
{
    silence(s, id);
    s.machines[node(id)].contact.since = at(since);
    return s;
}

// The other node has noticed, and is fencing it.
inline Core::ClusterSnapshot withLostNode(int id, qint64 since,
                                          const Core::ClusterSnapshot &before = proven())
{
    Core::ClusterSnapshot s = withSilentNode(id, since, before);
    Core::Machine &survivor = s.machines[node(3 - id)];
    (*survivor.members.value)[id - 1].state = Core::MemberState::Dead;
    survivor.quorum.value->memberCount = 1;
    --survivor.quorum.value->totalVotes;
    *survivor.fenceDomain.value = {1, 1, id, 3 - id, Core::FenceWait::Fencing, {3 - id}};
    return s;
}

inline Core::ClusterSnapshot afterFailover(int id, qint64 since)
{
    Core::ClusterSnapshot s = withLostNode(id, since);
    Core::Machine &survivor = s.machines[node(3 - id)];
    *survivor.fenceDomain.value = {1, 0, 0, 3 - id, Core::FenceWait::None, {3 - id}};
    for (Core::HaService &one : survivor.ha.value->services)
        one.owner = survivor.name;
    survivor.running.value->ids = {100, 101, 102};
    return s;
}

// Adds twenty HA guests to node 1, of which the first `running` have a process.
inline Core::ClusterSnapshot withManyGuests(int running)
{
    Core::ClusterSnapshot s = proven();
    for (int guest = 200; guest < 220; ++guest) {
        for (const int id : {1, 2})
            s.machines[node(id)].ha.value->services << service(guest, 1);
        if (guest - 200 < running)
            s.machines[node(1)].running.value->ids << guest;
    }
    return s;
}

inline Core::ClusterSnapshot withoutAnyContact(qint64 since)
{
    return withSilentNode(2, since, withSilentNode(1, since));
}
} // namespace Sample
