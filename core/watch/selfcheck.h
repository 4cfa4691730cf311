// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/watch/outbox.h"
#include "core/watch/target.h"

namespace Watch
{
// Announces the faults of the watcher itself: a failing target, and a state folder that cannot be
// written. Like an incident, a fault is announced once across restarts. Main thread.
class SelfCheck : public QObject
{
    Q_OBJECT
public:
    SelfCheck(Outbox &outbox, QList<NamedTarget> targets);

    // `errors` has the targets whose last attempt failed.
    void checkTargets(const QMap<QString, Core::Error> &errors, const QDateTime &now);
    // `problem` is empty if every write succeeds.
    void checkStorage(const QString &folder, const Core::Message &problem, const QDateTime &now);
    // Whether an alert has waited for five minutes without reaching anyone.
    bool hasStuckAlert(const QDateTime &now) const;
    QList<Alert> openAlerts(const QDateTime &now) const;

signals:
    void notice(const Core::Message &text);

private:
    using Faults = QMap<QString, Core::IncidentRecord>; // by subject

    Faults openFaults(QStringView type) const;
    std::optional<std::chrono::seconds> longestWait(const QString &target,
                                                    const QDateTime &now) const;
    void raise(QStringView type, Core::IncidentRecord fault, const QDateTime &now);
    void announce(AlertEvent event, QStringView type, Core::IncidentRecord fault,
                  const QDateTime &now);

    Outbox &m_outbox;
    const QList<NamedTarget> m_targets;
    bool m_storageFails = false;
    QDateTime m_storageChangedAt;
};
} // namespace Watch
