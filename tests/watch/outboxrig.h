// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/watch/newtargets.h"
#include "core/watch/selfcheck.h"
#include "core/watch/webhooktarget.h"
#include "tests/watch/watchsample.h"

#include <QTemporaryDir>
#include <QTest>

namespace Testing
{
// Nothing is sent to it.
inline Watch::NamedTarget idleTarget(const char *name, const QString &topic = {})
{
    return {QString::fromLatin1(name),
            std::make_shared<Watch::WebhookTarget>(Watch::Server(), std::nullopt, topic)};
}

inline Watch::NamedTarget criticalOnly(Watch::NamedTarget target)
{
    target.onlyCritical = true;
    return target;
}

// The queues of a watcher that can be restarted with other targets. The test plays the couriers.
struct OutboxRig {
    QString file() const { return folder.filePath(QStringLiteral("alerts.db")); }

    void openOutbox(const QList<Watch::NamedTarget> &targets)
    {
        QStringList names;
        for (const Watch::NamedTarget &target : targets)
            names << target.name;
        outbox = std::make_unique<Watch::Outbox>(file(), names);
        check = std::make_unique<Watch::SelfCheck>(*outbox, targets);
        QVERIFY(outbox->open());
        for (const Watch::NamedTarget &target : targets)
            outbox->setFilter(target.name, [target](const Watch::Alert &alert) {
                return target.acceptsAlert(alert);
            });
    }

    void start(const QList<Watch::NamedTarget> &targets,
               const std::optional<QStringList> &namesInStatus = {})
    {
        openOutbox(targets);
        QList<Watch::Alert> alerts;
        for (const Core::IncidentRecord &record : std::as_const(open))
            alerts << alertAbout(record);
        Watch::catchUpNewTargets(*outbox, targets, alerts, namesInStatus);
    }

    void begin(const char *incident, Core::VerdictState severity = Core::VerdictState::Warning)
    {
        Core::IncidentRecord record
            = nodeFailure(QString::fromLatin1(incident), QString::fromLatin1(incident));
        record.severity = severity;
        open.insert(incident, record);
        outbox->enqueue(alertAbout(record));
    }

    void end(const char *incident)
    {
        outbox->enqueue(alertAbout(open.take(incident), Watch::AlertEvent::Ended));
    }

    // Returns "event:subject" for each alert that was waiting.
    QByteArray deliver(const char *target) const
    {
        QStringList words;
        for (const Watch::Alert &alert : outbox->queue(QString::fromLatin1(target))) {
            words << toJson(alert).value(u"event").toString() + u':' + alert.subject;
            outbox->markReached(alert);
            outbox->remove(QString::fromLatin1(target), alert.id);
        }
        return words.join(u' ').toUtf8();
    }

    QTemporaryDir folder;
    QMap<QByteArray, Core::IncidentRecord> open;
    std::unique_ptr<Watch::Outbox> outbox;
    std::unique_ptr<Watch::SelfCheck> check;
};
} // namespace Testing
