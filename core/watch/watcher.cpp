// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/watcher.h"

#include "core/base/paths.h"
#include "core/base/wholefile.h"
#include "core/watch/courier.h"
#include "core/watch/heartbeat.h"
#include "core/watch/metricsserver.h"
#include "core/watch/newtargets.h"
#include "core/watch/watchedcluster.h"

#include <QFile>

namespace Watch
{
namespace
{
using namespace Core;
using namespace std::chrono_literals;

constexpr auto refreshInterval = 60s;
constexpr auto metricsFileInterval = 15s;
constexpr auto statusFileInterval = 5s;

constexpr Gauge generatedAt{"binome_watch_timestamp_seconds", "When these metrics were generated."};
constexpr Gauge queueStored{"binome_watch_queue_stored",
                            "Whether the watcher can write its alert queue to disk."};
constexpr Gauge queuedAlerts{"binome_watch_queued_alerts",
                             "Alerts that the target has not accepted yet."};
constexpr Gauge targetUp{"binome_watch_target_up",
                         "Whether the last attempt to send to the target succeeded."};

QStringList namesOf(const QList<NamedTarget> &targets)
{
    QStringList names;
    for (const NamedTarget &target : targets)
        names << target.name;
    return names;
}
} // namespace

Watcher::Watcher(WatchConfig config)
    : m_config(std::move(config)), m_folder(stateFolder()), m_lock(m_folder),
      m_outbox(m_folder + QStringLiteral("/alerts.db"), namesOf(m_config.targets)),
      m_status(m_folder + QStringLiteral("/watch-status.json")),
      m_selfCheck(m_outbox, m_config.targets)
{
    connect(&m_statusTimer, &QTimer::timeout, this, &Watcher::writeStatusFile);
    connect(&m_statusTimer, &QTimer::timeout, this, &Watcher::runSelfCheck);
    connect(&m_selfCheck, &SelfCheck::notice, this, &Watcher::notice);
    connect(&m_outbox, &Outbox::notice, this, &Watcher::notice);
    connect(&m_refreshTimer, &QTimer::timeout, this, &Watcher::refreshTargets);
    connect(&m_metricsFileTimer, &QTimer::timeout, this, &Watcher::writeMetricsFile);
}

Watcher::~Watcher()
{
    if (m_statusTimer.isActive())
        writeStatusFile();
}

Expected<void> Watcher::start()
{
    const Expected<void> ready
        = m_lock.acquire().and_then([this] { return m_outbox.open(); }).and_then([this] {
              return serveMetrics();
          });
    if (!ready)
        return ready;
    startDelivery();
    for (const WatchedClusterConfig &config : m_config.clusters) {
        auto &cluster = m_clusters.emplace_back(std::make_unique<WatchedCluster>(config, m_outbox));
        connect(cluster.get(), &WatchedCluster::notice, this, &Watcher::notice);
        cluster->open();
    }
    catchUpNewTargets(m_outbox, m_config.targets, openAlerts(), m_status.savedTargetNames());
    runSelfCheck();
    m_statusTimer.start(statusFileInterval);
    if (!m_config.metrics.file.isEmpty()) {
        writeMetricsFile();
        m_metricsFileTimer.start(metricsFileInterval);
    }
    emit notice(message(QT_TRANSLATE_N_NOOP("Core", "Watching %n cluster(s)."), {},
                        int(m_clusters.size())));
    return {};
}

Expected<void> Watcher::serveMetrics()
{
    if (m_config.metrics.address.isNull())
        return {};
    m_metricsServer = std::make_unique<MetricsServer>([this] { return metricsText(); });
    return m_metricsServer->listen(m_config.metrics.address, m_config.metrics.port).map([this] {
        emit notice(Message::tr("Metrics: %1", {m_metricsServer->url()}));
    });
}

void Watcher::startDelivery()
{
    for (const NamedTarget &target : m_config.targets) {
        auto &courier = m_couriers.emplace_back(std::make_unique<Courier>(target, m_outbox));
        connect(courier.get(), &Courier::notice, this, &Watcher::notice);
        connect(courier.get(), &Courier::attempted, this,
                [this, name = target.name](const Message &error) {
                    m_status.recordAttempt(name, error);
                });
        connect(courier.get(), &Courier::delivered, this,
                [this, name = target.name](const Alert &alert) {
                    m_status.recordDelivery(name, alert);
                });
    }
    m_refreshTimer.start(refreshInterval);
    if (!m_config.heartbeat)
        return;
    m_heartbeat = std::make_unique<Heartbeat>(*m_config.heartbeat, [this] {
        return !m_selfCheck.hasStuckAlert(QDateTime::currentDateTimeUtc());
    });
    connect(m_heartbeat.get(), &Heartbeat::notice, this, &Watcher::notice);
    connect(m_heartbeat.get(), &Heartbeat::attempted, this,
            [this](const Message &error) { m_status.recordHeartbeat(error); });
}

void Watcher::refreshTargets()
{
    m_outbox.forgetOldAnnouncements(QDateTime::currentDateTimeUtc());
    const QList<Alert> open = openAlerts();
    for (const auto &courier : m_couriers)
        courier->refresh(open);
}

QList<Alert> Watcher::openAlerts() const
{
    QList<Alert> open;
    for (const auto &cluster : m_clusters)
        open << cluster->openAlerts();
    return open + m_selfCheck.openAlerts(QDateTime::currentDateTimeUtc());
}

void Watcher::runSelfCheck()
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    QMap<QString, Error> errors;
    for (const auto &courier : m_couriers) {
        if (const std::optional<SendError> &error = courier->lastError())
            errors.insert(courier->name(), *error);
    }
    m_selfCheck.checkTargets(errors, now);
    Message problem = m_outbox.isSaved() ? m_statusFileProblem : m_outbox.storageProblem();
    if (const Expected<void> locked = m_lock.acquire(); !locked)
        problem = locked.error().what;
    m_selfCheck.checkStorage(m_folder, problem, now);
}

QByteArray Watcher::metricsText()
{
    MetricSet metrics;
    for (const auto &cluster : m_clusters)
        cluster->addMetrics(metrics);
    for (const auto &courier : m_couriers) {
        const Labels labels{{"target", courier->name()}};
        metrics.set(queuedAlerts, labels, m_outbox.queue(courier->name()).size());
        if (const std::optional<bool> succeeded = courier->lastAttemptSucceeded())
            metrics.set(targetUp, labels, *succeeded);
    }
    metrics.set(queueStored, {}, m_outbox.isSaved());
    metrics.set(generatedAt, {}, QDateTime::currentSecsSinceEpoch());
    return metrics.text();
}

void Watcher::writeMetricsFile()
{
    const auto readable
        = QFile::ReadOwner | QFile::WriteOwner | QFile::ReadGroup | QFile::ReadOther;
    const Expected<void> written = writeAtomically(m_config.metrics.file, metricsText(), readable);
    if (!std::exchange(m_metricsFileFails, !written) && !written)
        emit notice(written.error().what);
}

void Watcher::writeStatusFile()
{
    QMap<QString, QList<Alert>> queues;
    for (const NamedTarget &target : m_config.targets)
        queues.insert(target.name, m_outbox.queue(target.name));
    QMap<QString, QStringList> unreachable;
    for (const auto &cluster : m_clusters)
        unreachable.insert(cluster->clusterName(), cluster->unreachableMachines());
    const Expected<void> written = m_status.save(queues, unreachable);
    if (!written && m_statusFileProblem.isEmpty())
        emit notice(written.error().what);
    m_statusFileProblem = written ? Message() : written.error().what;
}
} // namespace Watch
