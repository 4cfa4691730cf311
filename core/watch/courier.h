// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/watch/backgroundsender.h"
#include "core/watch/loginbackoff.h"
#include "core/watch/outbox.h"

#include <QDeadlineTimer>

namespace Watch
{
// Delivers the queued alerts of one target, and retries until the target accepts them. The alerts
// of one incident keep their order, but a deferred mail recipient delays no other. Main thread.
class Courier : public QObject
{
    Q_OBJECT
public:
    Courier(NamedTarget target, Outbox &outbox);
    ~Courier() override;

    const QString &name() const { return m_target.name; }
    std::optional<bool> lastAttemptSucceeded() const { return m_succeeded; }
    // Why the last attempt will be repeated. Empty after a delivery.
    const std::optional<SendError> &lastError() const { return m_lastError; }
    std::chrono::nanoseconds remainingPause() const { return m_pause.remainingTimeAsDuration(); }
    // Repeats the open incidents, if the target needs that. These alerts are not queued.
    void refresh(const QList<Alert> &open);

signals:
    void notice(const Core::Message &text);
    void attempted(const Core::Message &error); // empty if it succeeded
    void delivered(const Watch::Alert &alert); // emitted only for queued alerts

private:
    using IncidentKey = std::pair<QString, QString>; // cluster and incident

    bool isHeld(const Alert &alert) const;
    std::optional<Alert> takeNext();
    void sendNext();
    // Returns false if the alert stays queued.
    bool updateQueue(const Alert &alert, const SendResult &result);
    void finish(const Alert &alert, const SendResult &result);
    void scheduleRetry(const Alert &alert, const SendError &error, std::chrono::seconds loginPause);

    const NamedTarget m_target;
    Outbox &m_outbox;
    QList<Alert> m_refreshes;
    QHash<QString, int> m_failures; // failures per alert since the last success
    std::chrono::seconds m_retryDelay{0};
    std::optional<bool> m_succeeded;
    std::optional<SendError> m_lastError;
    LoginBackoff m_loginBackoff;
    QDeadlineTimer m_pause; // after Retry-After or a refused login
    QHash<IncidentKey, QDeadlineTimer> m_notifiesAt; // see Target::notificationDelay()
    std::optional<Alert> m_sendingAlert;
    QFuture<SendResult> m_sending;
    QTimer m_retry;
    BackgroundSender m_sender;
};
} // namespace Watch
