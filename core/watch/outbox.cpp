// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/outbox.h"

#include "core/model/facts/firstof.h"

#include <QSet>

#include <algorithm>

namespace Watch
{
namespace
{
using namespace Core;
using namespace Qt::StringLiterals;

constexpr std::chrono::seconds saveRetryInterval{2};

// Some targets receive the startup summary, and the others its incidents one by one.
bool carriesSameNews(const Alert &one, const Alert &other)
{
    const bool isSummaryAndPart = one.audience != other.audience
        && one.audience != AlertAudience::All && other.audience != AlertAudience::All;
    return one.id == other.id
        || (isSummaryAndPart && one.cluster == other.cluster && one.at == other.at);
}

// The oldest alert of an incident that has ended, or else the oldest alert.
qsizetype leastUsefulAlert(const QList<Alert> &queue)
{
    QSet<std::pair<QString, QString>> ended;
    for (const Alert &alert : queue) {
        if (alert.event == AlertEvent::Ended)
            ended.insert({alert.cluster, alert.incident});
    }
    const auto found = std::ranges::find_if(queue, [&ended](const Alert &alert) {
        return ended.isEmpty() ? alert.type != droppedAlertsType
                               : ended.contains({alert.cluster, alert.incident});
    });
    return found == queue.cend() ? 0 : found - queue.cbegin();
}

Alert droppedAlertsWarning(const QString &target, const QDateTime &now)
{
    IncidentRecord fault;
    fault.id = u"queue-%1"_s.arg(now.toSecsSinceEpoch());
    fault.subject = target;
    fault.severity = VerdictState::Warning;
    fault.from = now;
    fault.title = Message::tr("Alerts for %1 were dropped", {target});
    fault.cause = Message::tr("The queue of a target holds at most %1 alerts.",
                              {qint64(Outbox::queueLimit)});
    fault.causeIsStated = true;
    fault.nextStep = Message::tr("See the Incidents page for the full history.");
    return watcherAlert(AlertEvent::Opened, droppedAlertsType, fault, now);
}
} // namespace

Outbox::Outbox(const QString &file, QStringList targets)
    : m_file(file), m_targets(std::move(targets))
{
    m_saveRetry.setInterval(saveRetryInterval);
    connect(&m_saveRetry, &QTimer::timeout, this, &Outbox::save);
}

Expected<void> Outbox::open()
{
    const Expected<OutboxContent> loaded = m_file.load();
    if (!m_file.damagedFilePath().isEmpty())
        emit notice(Message::tr("The alert queue was damaged and was renamed to %1.",
                                {m_file.damagedFilePath()}));
    if (!loaded)
        return tl::unexpected(loaded.error());
    m_content = *loaded;
    for (auto queue = m_content.queues.cbegin(); queue != m_content.queues.cend(); ++queue) {
        if (!m_targets.contains(queue.key()))
            emit notice(Message::tr("Alerts are queued for target %1, which is not configured. "
                                    "They are sent when a target has that name again.",
                                    {queue.key()}));
    }
    return {};
}

QDateTime Outbox::watchedSince(const QString &cluster, const QDateTime &now)
{
    if (!m_content.watchedSince.contains(cluster)) {
        m_content.watchedSince.insert(cluster, now);
        m_file.putCluster(cluster, now);
        save();
    }
    return m_content.watchedSince.value(cluster);
}

QList<Announcement> Outbox::announcements(const QString &cluster) const
{
    return m_content.announcements.value(cluster);
}

void Outbox::announce(const Announcement &announcement, const std::optional<Alert> &alert)
{
    Announcement kept = announcement;
    kept.record.timeline.clear();
    kept.record.causeEvidence.clear();
    kept.record.notes.clear();
    QList<Announcement> &all = m_content.announcements[kept.cluster];
    all.removeIf(
        [&kept](const Announcement &candidate) { return candidate.record.id == kept.record.id; });
    all << kept;
    m_file.putAnnouncement(kept);
    if (alert)
        enqueue(*alert);
    else
        save();
}

void Outbox::setFilter(const QString &target, std::function<bool(const Alert &)> filter)
{
    m_filters[target] = std::move(filter);
}

void Outbox::enqueue(const Alert &alert)
{
    for (const QString &target : m_targets)
        append(target, alert);
    save();
    emit queued();
}

void Outbox::enqueueFor(const QString &target, const QList<Alert> &alerts)
{
    for (const Alert &alert : alerts)
        append(target, alert);
    save();
    emit queued();
}

void Outbox::append(const QString &target, const Alert &alert)
{
    if (const auto filter = m_filters.value(target); filter && !filter(alert))
        return;
    m_content.queues[target] << alert;
    m_file.appendAlert(target, alert);
    enforceLimit(target, alert.at);
}

void Outbox::enforceLimit(const QString &target, const QDateTime &now)
{
    QList<Alert> &queue = m_content.queues[target];
    while (queue.size() > queueLimit) {
        const Alert dropped = queue.takeAt(leastUsefulAlert(queue));
        m_file.removeAlert(target, dropped.id);
        // One warning replaces the dropped alerts, also for the heartbeat.
        Alert *warning
            = firstOf(queue, [](const Alert &alert) { return alert.type == droppedAlertsType; });
        if (!warning) {
            queue << droppedAlertsWarning(target, now);
            queue.last().reachedSomeone = dropped.reachedSomeone;
            m_file.appendAlert(target, queue.last());
            emit notice(Message::tr("Alert: %1", {queue.last().title}));
        } else if (warning->reachedSomeone && !dropped.reachedSomeone) {
            warning->reachedSomeone = false;
            m_file.updateAlert(target, *warning);
        }
    }
}

void Outbox::markReached(const Alert &alert)
{
    for (auto queue = m_content.queues.begin(); queue != m_content.queues.end(); ++queue) {
        for (Alert &waiting : *queue) {
            if (!waiting.reachedSomeone && carriesSameNews(waiting, alert)) {
                waiting.reachedSomeone = true;
                m_file.updateAlert(queue.key(), waiting);
            }
        }
    }
}

QList<Alert> Outbox::unreachedAlerts() const
{
    QList<Alert> alerts;
    QSet<QString> ids;
    for (const QList<Alert> &queue : m_content.queues) {
        for (const Alert &alert : queue) {
            if (!alert.reachedSomeone && !ids.contains(alert.id)) {
                ids << alert.id;
                alerts << alert;
            }
        }
    }
    std::ranges::stable_sort(alerts, {}, &Alert::at);
    return alerts;
}

void Outbox::forgetOldAnnouncements(const QDateTime &now)
{
    const auto isOld = [limit = now.addDays(-keptDays)](const Announcement &announcement) {
        return announcement.record.until.isValid() && announcement.record.until < limit;
    };
    for (QList<Announcement> &all : m_content.announcements) {
        for (const Announcement &announcement : std::as_const(all)) {
            if (isOld(announcement))
                m_file.removeAnnouncement(announcement);
        }
        all.removeIf(isOld);
    }
    save();
}

void Outbox::limitRecipients(const QString &target, const QString &alertId,
                             const QStringList &recipients)
{
    for (Alert &alert : m_content.queues[target]) {
        if (alert.id != alertId)
            continue;
        alert.recipients = recipients;
        m_file.updateAlert(target, alert);
    }
    save();
}

void Outbox::remove(const QString &target, const QString &alertId)
{
    if (m_content.queues[target].removeIf(
            [&alertId](const Alert &queuedAlert) { return queuedAlert.id == alertId; })
        > 0)
        m_file.removeAlert(target, alertId);
    save();
}

std::optional<QJsonObject> Outbox::state(const QString &name) const
{
    if (!m_content.states.contains(name))
        return std::nullopt;
    return m_content.states.value(name);
}

void Outbox::setState(const QString &name, const QJsonObject &state,
                      const std::optional<Alert> &alert)
{
    m_content.states.insert(name, state);
    m_file.putState(name, state);
    if (alert)
        enqueue(*alert);
    else
        save();
}

void Outbox::save()
{
    const Expected<void> saved = m_file.commit(m_content);
    m_storageProblem = saved ? Message() : saved.error().what;
    if (saved) {
        if (m_saveRetry.isActive())
            emit notice(Message::tr("The alert queue is stored again."));
        m_saveRetry.stop();
    } else if (!m_saveRetry.isActive()) {
        emit notice(saved.error().what);
        m_saveRetry.start();
    }
}
} // namespace Watch
