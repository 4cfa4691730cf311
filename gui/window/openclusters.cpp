// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/openclusters.h"

#include <algorithm>

namespace Gui
{
void OpenClusters::add(const QString &name, ClusterSource &source)
{
    if (find(name))
        return;
    auto cluster = std::make_unique<OpenCluster>();
    cluster->name = name;
    cluster->source = &source;
    cluster->past = std::make_unique<ClusterPast>(source, *cluster);
    connect(cluster->past.get(), &ClusterPast::returned, this, [this, seen = cluster.get()] {
        seen->view.homes = seen->homes.all();
        emit changed(seen->name);
    });
    m_clusters.push_back(std::move(cluster));
    connect(&source, &ClusterSource::changed, this,
            [this, name](const Core::SnapshotPtr &snapshot, const QList<Core::Event> &events) {
                take(name, snapshot, events);
            });
    connect(&source, &ClusterSource::restarted, this, [this, name] { restart(name); });
    take(name, source.snapshot(), {});
    emit listChanged();
}

void OpenClusters::remove(const QString &name)
{
    const OpenCluster *cluster = find(name);
    if (!cluster)
        return;
    disconnect(cluster->source, nullptr, this, nullptr);
    std::erase_if(m_clusters, [cluster](const auto &one) { return one.get() == cluster; });
    emit listChanged();
}

OpenCluster *OpenClusters::find(const QString &name) const
{
    for (const auto &cluster : m_clusters) {
        if (cluster->name == name)
            return cluster.get();
    }
    return nullptr;
}

QStringList OpenClusters::names() const
{
    QStringList names;
    for (const auto &cluster : m_clusters)
        names << cluster->name;
    return names;
}

Tone OpenClusters::tone(const QString &name) const
{
    const OpenCluster *cluster = find(name);
    if (!cluster)
        return Tone::Unknown;
    const Core::Health &health = cluster->view.health;
    Tone tone = worse(toneOf(health.service.state), toneOf(health.data.state));
    if (const auto incident = Core::incidentOf(*cluster->view.snapshot, cluster->source->now()))
        tone = worse(tone, toneOf(incident->state)); // never milder than the banner
    // What is not known of the next failure would hide that all is well now.
    return health.nextFailure.state == Core::VerdictState::Unknown
        ? tone
        : worse(tone, toneOf(health.nextFailure.state));
}

QString OpenClusters::trouble(const QString &name) const
{
    const OpenCluster *cluster = find(name);
    const Tone worst = tone(name);
    if (!cluster || (worst != Tone::Bad && worst != Tone::Warning))
        return {};
    const Core::Health &health = cluster->view.health;
    for (const Core::Verdict *verdict : {&health.service, &health.data, &health.nextFailure}) {
        if (toneOf(verdict->state) == worst)
            return Core::rendered(verdict->headline);
    }
    const auto incident = Core::incidentOf(*cluster->view.snapshot, cluster->source->now());
    return incident ? Core::rendered(incident->what) : QString();
}

QString OpenClusters::whyNone()
{
    return tr("No cluster is open.");
}

QString OpenClusters::whyRecorded()
{
    return tr("This is a recording: nothing can be done to the cluster.");
}

QString OpenClusters::whyNoTools() const
{
    if (!current())
        return whyNone();
    return current()->source->machineTools() ? QString() : whyRecorded();
}

void OpenClusters::restart(const QString &name)
{
    OpenCluster *cluster = find(name);
    if (!cluster)
        return;
    cluster->log.clear();
    cluster->lanes.clear();
    cluster->incidents = {};
    cluster->homes = {};
    cluster->view = {};
    take(name, cluster->source->snapshot(), {});
}

void OpenClusters::take(const QString &name, const Core::SnapshotPtr &snapshot,
                        const QList<Core::Event> &events)
{
    OpenCluster *cluster = find(name);
    if (!cluster)
        return;
    if (events.isEmpty() && cluster->view.snapshot
        && Core::sameButCounters(*cluster->view.snapshot, *snapshot)) {
        cluster->view.snapshot = snapshot; // ages and counters are read from it once a second
        return cluster->past->follow();
    }
    cluster->view = viewOf(snapshot, agesOf(*cluster->source));
    const QDateTime now = cluster->source->now();
    cluster->homes.record(cluster->view.guests, now);
    cluster->view.homes = cluster->homes.all();
    cluster->lanes.record(cluster->view, now);
    cluster->log.add(events, now);
    if (cluster->incidents.record(*snapshot, now)) {
        const Core::PastIncident &over = cluster->incidents.incidents().last();
        cluster->lanes.amend(over);
        cluster->log.add({Core::Event{Core::EventKind::Service,
                                      Core::VerdictState::Ok,
                                      {},
                                      {},
                                      Core::summaryOf(over),
                                      {}}},
                         now);
    }
    cluster->past->follow();
    emit changed(name);
}
} // namespace Gui
