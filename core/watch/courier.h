// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/watch/backgroundsender.h"
#include "core/watch/outbox.h"

namespace Watch
{
// Delivers the queued alerts of one target, and retries until the target accepts them. The alerts
// of one incident keep their order. Main thread.
class Courier : public QObject
{
    Q_OBJECT
public:
    Courier(NamedTarget target, Outbox &outbox);
    ~Courier() override;

    const QString &name() const { return m_target.name; }
    std::optional<bool> lastAttemptSucceeded() const { return m_succeeded; }
    // Repeats the open incidents, if the target needs that. These alerts are not queued.
    void refresh(const QList<Alert> &open);

signals:
    void notice(const Core::Message &text);
    void attempted(const Core::Message &error); // empty: it succeeded
    void delivered(const Watch::Alert &alert); // one that was queued

private:
    std::optional<Alert> takeNext();
    void sendNext();
    void finish(const QString &alertId, const Core::Expected<void> &result);

    const NamedTarget m_target;
    Outbox &m_outbox;
    QList<Alert> m_refreshes;
    QHash<QString, int> m_failures; // by alert, since the last success
    std::chrono::seconds m_retryDelay{0};
    std::optional<bool> m_succeeded;
    Core::Message m_reportedFailure;
    QString m_sendingId; // empty: idle
    QFuture<Core::Expected<void>> m_sending;
    QTimer m_retry;
    BackgroundSender m_sender;
};
} // namespace Watch
