// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/openclusters.h"

#include "core/incidents/incidentstore.h"
#include "core/setup/setupchecks.h"

#include <algorithm>
#include <utility>

namespace Gui
{
Core::ClusterSummary OpenCluster::summary() const
{
    return Core::clusterSummaryOf(monitor, source->now(), source->readings());
}

Core::SetupChecks *OpenCluster::setup() const
{
    return view.snapshot && setupChecks && setupChecks->appliesTo(*view.snapshot) ? setupChecks
                                                                                  : nullptr;
}

// A recording has no profile.
QString OpenCluster::nameInCommands() const
{
    return source->replay() ? view.snapshot->clusterName : name;
}

void OpenClusters::add(const QString &name, ClusterSource &source)
{
    if (find(name))
        return;
    m_clusters.push_back(std::make_unique<OpenCluster>(OpenCluster{name, &source}));
    connect(&source.monitor(), &Core::ClusterMonitor::changed, this,
            [this, name] { announceChange(name); });
    connect(&source.monitor().incidents(), &Core::IncidentStore::changed, this,
            [this, name, &monitor = source.monitor()] {
                if (!monitor.isChanging())
                    announceChange(name);
            });
    connect(&source.monitor(), &Core::ClusterMonitor::agesRefreshed, this,
            [this, name] { announceAges(name); });
    emit changed(name);
    emit listChanged();
}

// With a thousand guests, the monitor has used up this turn of the event loop on the incidents of a
// background assessment, and may report several changes in it.
void OpenClusters::announceChange(const QString &name)
{
    if (!find(name)->monitor.isAssessing())
        return emit changed(name);
    if (!m_unannounced.contains(name))
        m_unannounced << name;
    m_announcement.request();
}

void OpenClusters::announceAges(const QString &name)
{
    if (name != m_current)
        return;
    if (!m_unannounced.contains(name))
        return emit agesRefreshed();
    m_hasUnannouncedAges = true;
}

void OpenClusters::announceDeferred()
{
    while (!m_unannounced.isEmpty())
        emit changed(m_unannounced.takeFirst());
    if (std::exchange(m_hasUnannouncedAges, false))
        emit agesRefreshed();
}

void OpenClusters::remove(const QString &name)
{
    const OpenCluster *cluster = find(name);
    if (!cluster)
        return;
    disconnect(&cluster->monitor, nullptr, this, nullptr);
    disconnect(&cluster->monitor.incidents(), nullptr, this, nullptr);
    m_unannounced.removeAll(name);
    std::erase_if(m_clusters,
                  [cluster](const auto &candidate) { return candidate.get() == cluster; });
    emit listChanged();
}

void OpenClusters::setCurrent(const QString &name)
{
    if (const OpenCluster *left = current(); left && name != m_current)
        left->monitor.setPreparation(nullptr); // no page shows it any longer
    m_current = find(name) ? name : QString();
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
    return cluster ? toneOf(cluster->summary().state) : Tone::Unknown;
}

QString OpenClusters::worstVerdictText(const QString &name) const
{
    const OpenCluster *cluster = find(name);
    return cluster ? Core::rendered(cluster->summary().headline) : QString();
}

QString OpenClusters::noClusterMessage()
{
    return tr("No cluster is open.");
}

QString OpenClusters::readOnlyRecordingMessage()
{
    return tr("Actions are not available in a recording.");
}

QString OpenClusters::toolsDisabledReason() const
{
    if (!current())
        return noClusterMessage();
    return current()->source->machineTools() ? QString() : readOnlyRecordingMessage();
}
} // namespace Gui
