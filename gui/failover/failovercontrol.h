// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/clusterview.h"
#include "gui/failover/failuredetails.h"
#include "gui/inspector/inspectorfacts.h"

#include <QObject>
#include <QPointer>

namespace Gui
{
class ActionCenter;
class FailoverPage;
class JournalModel;
class TopologyPanel;

// Opens simulations and starts drills, for the Failover page and for the topology. Main thread.
class FailoverControl : public QObject
{
    Q_OBJECT
public:
    FailoverControl(FailoverPage &page, TopologyPanel &topology, ActionCenter &center,
                    const JournalModel &auditLog, QObject *parent);

    // Shows the current cluster. Call it for each snapshot and once a second.
    void show(const QString &name, const ClusterView &view, const ClusterSource &source);
    InspectorFacts facts() const; // of the open simulation

signals:
    void topologyRequested();

private:
    void simulate(const QList<Core::Failure> &failures);
    void startDrill(const QList<Core::Failure> &failures);
    void openPlan(const Core::Verb &verb);
    DrillStatus drillStatus(const QList<Core::Failure> &failures) const;
    std::optional<Fact> lastDrill(const QList<Core::Failure> &failures) const;

    FailoverPage &m_page;
    TopologyPanel &m_topology;
    ActionCenter &m_center;
    const JournalModel &m_auditLog;
    QString m_name;
    ClusterView m_view;
    QPointer<const ClusterSource> m_source;
};
} // namespace Gui
