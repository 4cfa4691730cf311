// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/monitor/clustermonitor.h"
#include "core/monitor/clustersummary.h"
#include "gui/base/clusterview.h"
#include "gui/base/eventlog.h"
#include "gui/base/statusstyle.h"
#include "gui/window/deferredrefresh.h"

#include <memory>
#include <vector>

namespace Core
{
class SetupChecks;
}

namespace Gui
{
// A cluster that is open in the window. The source and its monitor outlive the entry.
struct OpenCluster {
    QString name;
    ClusterSource *source = nullptr;
    Core::ClusterMonitor &monitor = source->monitor();
    const ClusterView &view = monitor.view();
    const EventLog &log = monitor.past().log;
    const Core::StateHistory &lanes = monitor.past().lanes;
    Core::SetupChecks *setupChecks = nullptr; // lives as long as the source

    Core::ClusterSummary summary() const;
    Core::SetupChecks *setup() const; // null if setup does not apply to this cluster
    QString nameInCommands() const; // the name that binomectl expects
};

// The clusters that are open, in the order they were opened. Main thread.
class OpenClusters : public QObject
{
    Q_OBJECT
public:
    using QObject::QObject;
    // Does nothing if a cluster with this name is already open.
    void add(const QString &name, ClusterSource &source);
    void remove(const QString &name);
    OpenCluster *find(const QString &name) const; // null if the cluster is not open
    QStringList names() const;
    Tone tone(const QString &name) const; // of its summary; Unknown if it is not open
    QString worstVerdictText(const QString &name) const; // the reason for it; empty if healthy

    // Sets the displayed cluster. A name that is not open selects none.
    void setCurrent(const QString &name);
    const QString &currentName() const { return m_current; }
    OpenCluster *current() const { return find(m_current); } // null if there is none
    // Sets the cluster that the exercises run on. The name may be empty.
    void setTraining(const QString &name) { m_training = name; }
    OpenCluster *training() const { return find(m_training); } // null if it is not open
    bool isTraining() const { return !m_training.isEmpty() && m_current == m_training; }

    static QString noClusterMessage(); // the message that no cluster is open
    static QString readOnlyRecordingMessage();
    QString
    toolsDisabledReason() const; // why the machine tools are unavailable; empty if available

signals:
    void listChanged();
    void changed(const QString &name); // not emitted if only counters changed
    void agesRefreshed(); // those of the current cluster

private:
    void announceChange(const QString &name);
    void announceAges(const QString &name);
    void announceDeferred();

    std::vector<std::unique_ptr<OpenCluster>> m_clusters;
    QString m_current;
    QString m_training;
    QStringList m_unannounced; // the clusters that have changed
    bool m_hasUnannouncedAges = false;
    DeferredRefresh m_announcement{[this] { announceDeferred(); }};
};
} // namespace Gui
