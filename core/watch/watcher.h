// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/watch/outbox.h"
#include "core/watch/selfcheck.h"
#include "core/watch/statelock.h"
#include "core/watch/statusfile.h"
#include "core/watch/watchconfig.h"

#include <vector>

namespace Watch
{
class Courier;
class Heartbeat;
class MetricsServer;
class WatchedCluster;

// The service behind `binomectl watch`: clusters, targets, heartbeat and metrics. Main thread.
class Watcher : public QObject
{
    Q_OBJECT
public:
    explicit Watcher(WatchConfig config);
    ~Watcher() override;

    // Fails if another watcher uses the state folder, or the queue or the port cannot be opened.
    // A full disk is no failure.
    Core::Expected<void> start();

signals:
    void notice(const Core::Message &text); // a line for the log

private:
    Core::Expected<void> serveMetrics();
    void startDelivery();
    void refreshTargets();
    QList<Alert> openAlerts() const;
    void runSelfCheck();
    QByteArray metricsText();
    void writeMetricsFile();
    void writeStatusFile();

    const WatchConfig m_config;
    const QString m_folder;
    StateLock m_lock;
    Outbox m_outbox;
    StatusFile m_status;
    SelfCheck m_selfCheck;
    std::vector<std::unique_ptr<Courier>> m_couriers;
    std::vector<std::unique_ptr<WatchedCluster>> m_clusters;
    std::unique_ptr<Heartbeat> m_heartbeat;
    std::unique_ptr<MetricsServer> m_metricsServer;
    QTimer m_refreshTimer;
    QTimer m_metricsFileTimer;
    QTimer m_statusTimer;
    bool m_metricsFileFails = false;
    Core::Message m_statusFileProblem;
};
} // namespace Watch
