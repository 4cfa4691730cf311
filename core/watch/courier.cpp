// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/courier.h"

#include "core/base/whendone.h"

#include <QSet>

namespace Watch
{
using namespace Core;
using namespace std::chrono_literals;

namespace
{
constexpr int deferredMailDays = 5; // as mail servers do (RFC 5321, 4.5.4.1)
} // namespace

Courier::Courier(NamedTarget target, Outbox &outbox)
    : m_target(std::move(target)), m_outbox(outbox), m_sender(m_target.timeout)
{
    m_outbox.setFilter(
        name(), [target = m_target](const Alert &alert) { return target.acceptsAlert(alert); });
    m_retry.setSingleShot(true);
    connect(&m_retry, &QTimer::timeout, this, &Courier::sendNext);
    connect(&m_outbox, &Outbox::queued, this, [this] {
        m_refreshes.clear(); // they could reopen an incident that has just ended
        sendNext();
    });
    m_retry.start(0);
}

// An alert that is accepted during shutdown must not be sent again at the next start.
Courier::~Courier()
{
    m_sender.stop();
    if (m_sendingAlert)
        updateQueue(*m_sendingAlert, m_sending.result());
}

void Courier::refresh(const QList<Alert> &open)
{
    if (!m_target.target->needsRefresh())
        return;
    m_refreshes = open;
    m_refreshes.removeIf([this](const Alert &alert) { return !m_target.acceptsAlert(alert); });
    if (!m_retry.isActive())
        sendNext();
}

bool Courier::isHeld(const Alert &alert) const
{
    return alert.event == AlertEvent::Ended
        && !m_notifiesAt.value({alert.cluster, alert.incident}).hasExpired();
}

// Prefers the alert with the fewest failures, so that one that the target always rejects does not
// block those of other incidents.
std::optional<Alert> Courier::takeNext()
{
    std::optional<Alert> next;
    QSet<IncidentKey> waiting;
    QSet<IncidentKey> partlyDelivered; // waiting for some recipients
    for (const Alert &alert : m_outbox.queue(name())) {
        QSet<IncidentKey> &earlier = alert.recipients.isEmpty() ? waiting : partlyDelivered;
        if (earlier.contains({alert.cluster, alert.incident}))
            continue;
        earlier.insert({alert.cluster, alert.incident});
        if (!isHeld(alert) && (!next || m_failures.value(alert.id) < m_failures.value(next->id)))
            next = alert;
    }
    m_refreshes.removeIf([&waiting](const Alert &alert) {
        return waiting.contains({alert.cluster, alert.incident});
    });
    if (!m_refreshes.isEmpty() && (!next || m_failures.contains(next->id)))
        return m_refreshes.takeFirst();
    return next;
}

void Courier::sendNext()
{
    if (m_sendingAlert)
        return;
    if (!m_pause.hasExpired())
        return m_retry.start(int(m_pause.remainingTime()));
    const std::optional<Alert> alert = takeNext();
    if (!alert) {
        if (!m_outbox.queue(name()).isEmpty()) // the queued alerts are on hold
            m_retry.start(1s);
        return;
    }
    m_retry.stop();
    m_sendingAlert = alert;
    m_sending
        = m_sender.start([target = m_target.target, alert = *alert](const SendLimits &limits) {
              return target->send(alert, limits);
          });
    whenDone(m_sending, this, [this, alert = *alert](const SendResult &result) {
        m_sendingAlert.reset();
        finish(alert, result);
    });
}

bool Courier::updateQueue(const Alert &alert, const SendResult &result)
{
    const std::optional<QStringList> remaining
        = result ? QStringList() : result.error().remainingRecipients;
    const bool hasExpired = !alert.recipients.isEmpty()
        && alert.at.addDays(deferredMailDays) < QDateTime::currentDateTimeUtc();
    if (remaining)
        m_outbox.markReached(alert);
    if (hasExpired || (remaining && remaining->isEmpty())) {
        m_outbox.remove(name(), alert.id);
        return true;
    }
    if (remaining)
        m_outbox.limitRecipients(name(), alert.id, *remaining);
    return false;
}

void Courier::finish(const Alert &alert, const SendResult &result)
{
    const bool wasQueued = std::ranges::count(m_outbox.queue(name()), alert.id, &Alert::id) > 0;
    m_succeeded = result.has_value();
    emit attempted(result ? Message() : result.error().what);
    if (wasQueued && alert.recipients.isEmpty() && (result || result.error().remainingRecipients))
        emit delivered(alert);
    if (!wasQueued && !result)
        m_refreshes.clear(); // the next refresh replaces them
    const std::chrono::seconds loginPause = m_loginBackoff.pauseAfter(result);
    if (!updateQueue(alert, result))
        return scheduleRetry(alert, result.error(), loginPause);
    const bool wasFailing = std::exchange(m_lastError, std::nullopt).has_value();
    if (!result)
        emit notice(Message::tr("Target %1 did not deliver “%2” to everyone: %3.",
                                {name(), alert.title, MessageList{result.error().what}}));
    else if (wasFailing)
        emit notice(Message::tr("Target %1 accepts alerts again.", {name()}));
    m_notifiesAt.removeIf([](const auto &entry) { return entry.value().hasExpired(); });
    if (wasQueued && alert.event == AlertEvent::Opened)
        m_notifiesAt.insert({alert.cluster, alert.incident},
                            QDeadlineTimer(m_target.target->notificationDelay()));
    m_failures.clear();
    m_retryDelay = 0s;
    sendNext();
}

void Courier::scheduleRetry(const Alert &alert, const SendError &error,
                            std::chrono::seconds loginPause)
{
    const QList<Alert> queue = m_outbox.queue(name());
    if (std::ranges::count(queue, alert.id, &Alert::id) > 0)
        ++m_failures[alert.id];
    const bool isRepeated = error.repeats(std::exchange(m_lastError, error));
    const std::chrono::milliseconds pause = std::max(error.retryAfter, loginPause);
    if (loginPause > 0s)
        emit notice(Message::tr("Target %1 refused the login: %2. To avoid locking the account, "
                                "the next attempt is in %3, or when the watcher restarts.",
                                {name(), MessageList{error.what}, pause}));
    else if (!isRepeated)
        emit notice(Message::tr("Cannot send to target %1: %2. Retrying.",
                                {name(), MessageList{error.what}}));
    m_pause = QDeadlineTimer(pause);
    // The server works, so alerts that have not been delivered to anyone need not wait.
    const bool isPartial = error.remainingRecipients || !alert.recipients.isEmpty();
    const auto isUntried = [this](const Alert &queuedAlert) {
        return queuedAlert.recipients.isEmpty() && !m_failures.contains(queuedAlert.id);
    };
    if (isPartial && std::ranges::any_of(queue, isUntried))
        return m_retry.start(1s);
    m_retryDelay = std::clamp(2 * m_retryDelay, 1s, 60s);
    m_retry.start(m_retryDelay);
}
} // namespace Watch
