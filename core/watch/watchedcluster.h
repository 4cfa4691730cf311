// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/session/session.h"
#include "core/watch/announcer.h"
#include "core/watch/metricset.h"
#include "core/watch/watchconfig.h"

namespace Watch
{
// Polls one cluster, stores its incidents and queues their alerts. Main thread.
class WatchedCluster : public QObject
{
    Q_OBJECT
public:
    WatchedCluster(WatchedClusterConfig config, Outbox &outbox);
    ~WatchedCluster() override;

    void open();
    void addMetrics(MetricSet &metrics);
    QList<Alert> openAlerts() const;
    const QString &clusterName() const { return m_config.profile.name; }
    QStringList unreachableMachines();

signals:
    void notice(const Core::Message &text);

private:
    void answerHostKey(const Core::HostKeyQuestion &question);
    void answerSecret(const Core::SecretQuestion &question);
    void followIncidents();
    ConsoleAction consoleAction();
    void announce();
    void reportContacts();
    void reportBmcRefusal(const Core::Machine &machine);
    void reconnectAndEndLostIncidents();
    void reportWithheldIncidents();
    void reportAlerts(const QList<Alert> &alerts);
    void report(const Core::Message &text);

    const WatchedClusterConfig m_config;
    Core::Session m_session;
    Announcer m_announcer;
    QHash<Core::NodeName, Core::Message> m_reportedContacts;
    QHash<Core::NodeName, Core::Message> m_reportedBmcRefusals;
    Core::Message m_reportedStorageProblem;
    QTimer m_heldAlertsPoll; // runs while an incident is held back
    QTimer m_recovery;
    int m_recoveries = 0;
};
} // namespace Watch
