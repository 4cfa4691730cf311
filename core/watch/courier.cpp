// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/courier.h"

#include "core/base/whendone.h"

#include <QSet>

namespace Watch
{
using namespace Core;
using namespace std::chrono_literals;

Courier::Courier(NamedTarget target, Outbox &outbox)
    : m_target(std::move(target)), m_outbox(outbox), m_sender(m_target.timeout)
{
    m_outbox.setFilter(name(),
                       [target = m_target](const Alert &alert) { return target.wants(alert); });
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
    if (!m_sendingId.isEmpty() && m_sending.result())
        m_outbox.remove(name(), m_sendingId);
}

void Courier::refresh(const QList<Alert> &open)
{
    if (!m_target.target->needsRefresh())
        return;
    m_refreshes = open;
    m_refreshes.removeIf([this](const Alert &alert) { return !m_target.wants(alert); });
    if (!m_retry.isActive())
        sendNext();
}

// Prefers the alert with the fewest failures, so that one that the target always rejects does not
// block those of other incidents.
std::optional<Alert> Courier::takeNext()
{
    std::optional<Alert> next;
    QSet<std::pair<QString, QString>> waiting;
    for (const Alert &alert : m_outbox.queue(name())) {
        if (waiting.contains({alert.cluster, alert.incident}))
            continue;
        waiting.insert({alert.cluster, alert.incident});
        if (!next || m_failures.value(alert.id) < m_failures.value(next->id))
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
    if (!m_sendingId.isEmpty())
        return;
    const std::optional<Alert> alert = takeNext();
    if (!alert)
        return;
    m_retry.stop();
    m_sendingId = alert->id;
    m_sending
        = m_sender.start([target = m_target.target, alert = *alert](const SendLimits &limits) {
              return target->send(alert, limits);
          });
    whenDone(m_sending, this, [this](const Expected<void> &result) {
        finish(std::exchange(m_sendingId, {}), result);
    });
}

void Courier::finish(const QString &alertId, const Expected<void> &result)
{
    m_succeeded = result.has_value();
    emit attempted(result ? Message() : result.error().what);
    if (result) {
        for (const Alert &alert : m_outbox.queue(name())) {
            if (alert.id == alertId)
                emit delivered(alert);
        }
        m_outbox.remove(name(), alertId);
        m_failures.clear();
        m_retryDelay = 0s;
        if (!std::exchange(m_reportedFailure, {}).isEmpty())
            emit notice(Message::tr("Target %1 accepts alerts again.", {name()}));
        return sendNext();
    }
    if (std::ranges::count(m_outbox.queue(name()), alertId, &Alert::id) > 0)
        ++m_failures[alertId];
    else
        m_refreshes.clear(); // the next refresh replaces them
    if (std::exchange(m_reportedFailure, result.error().what) != result.error().what)
        emit notice(Message::tr("Cannot send to target %1: %2. Retrying.",
                                {name(), MessageList{result.error().what}}));
    m_retryDelay = std::clamp(2 * m_retryDelay, 1s, 60s);
    m_retry.start(m_retryDelay);
}
} // namespace Watch
