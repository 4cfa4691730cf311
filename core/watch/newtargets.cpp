// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/newtargets.h"

#include <QCryptographicHash>
#include <QSet>

#include <algorithm>

namespace Watch
{
namespace
{
using namespace Qt::StringLiterals;

const QString knownTargetsState = u"targets"_s;

// Short enough to detect a change without identifying a secret URL.
QString destinationDigest(const NamedTarget &target)
{
    QStringList parts = target.target->destination();
    parts.sort();
    const QByteArray digest
        = QCryptographicHash::hash(parts.join(u'\n').toUtf8(), QCryptographicHash::Sha256);
    return QString::fromLatin1(digest.left(4).toHex());
}

QJsonObject describeTargets(const QList<NamedTarget> &targets)
{
    QJsonObject described;
    for (const NamedTarget &target : targets)
        described[target.name] = QJsonObject{{u"destination"_s, destinationDigest(target)},
                                             {u"onlyCritical"_s, target.onlyCritical}};
    return described;
}

// The targets that the previous run had too, with the filters that they had then.
QList<NamedTarget> continuingTargets(const QList<NamedTarget> &targets, const QJsonObject &known)
{
    QList<NamedTarget> continuing;
    for (const NamedTarget &target : targets) {
        const QJsonValue before = known[target.name];
        if (before[u"destination"].toString() != destinationDigest(target))
            continue;
        continuing << target;
        continuing.last().onlyCritical = before[u"onlyCritical"].toBool();
    }
    return continuing;
}

bool containsAlert(const QList<Alert> &queue, const Alert &alert)
{
    return std::ranges::count(queue, alert.id, &Alert::id) > 0;
}

// Release 1.0 records a delivery only by removing the alert from that target's queue.
void inferDeliveries(Outbox &outbox, const QList<NamedTarget> &targets)
{
    for (const Alert &alert : outbox.unreachedAlerts()) {
        const auto hasReceived = [&](const NamedTarget &target) {
            return target.acceptsAlert(alert) && !containsAlert(outbox.queue(target.name), alert);
        };
        if (std::ranges::any_of(targets, hasReceived))
            outbox.markReached(alert);
    }
}

bool reportsAsOpen(const QList<Alert> &queue, const Alert &open)
{
    for (auto alert = queue.crbegin(); alert != queue.crend(); ++alert) {
        const bool isListed = alert->type == summaryType && alert->message.contains(open.incident);
        if (alert->cluster == open.cluster && (alert->incident == open.incident || isListed))
            return alert->event != AlertEvent::Ended && alert->severity == open.severity;
    }
    return false;
}

// The queue of a removed target lacks the later alerts, so its incident would never end.
QList<Alert> unreachedAlertsToPassOn(const Outbox &outbox, const QList<Alert> &open)
{
    QList<Alert> alerts = outbox.unreachedAlerts();
    QSet<std::pair<QString, QString>> complete;
    for (const Alert &alert : open)
        complete.insert({alert.cluster, alert.incident});
    for (const Alert &alert : std::as_const(alerts)) {
        if (alert.event == AlertEvent::Ended || alert.type == summaryType
            || alert.type == droppedAlertsType)
            complete.insert({alert.cluster, alert.incident});
    }
    alerts.removeIf([&complete](const Alert &alert) {
        return !complete.contains({alert.cluster, alert.incident});
    });
    return alerts;
}

void catchUpTarget(Outbox &outbox, const NamedTarget &target, const QList<NamedTarget> &continuing,
                   const QList<Alert> &unreached, const QList<Alert> &open)
{
    const auto before = std::ranges::find(continuing, target.name, &NamedTarget::name);
    const auto wasMissed = [&](const Alert &alert) {
        return target.acceptsAlert(alert)
            && (before == continuing.cend() || !before->acceptsAlert(alert));
    };
    QList<Alert> queue = outbox.queue(target.name);
    const qsizetype alreadyQueued = queue.size();
    for (const Alert &alert : unreached) {
        if (wasMissed(alert) && !containsAlert(queue, alert))
            queue << alert;
    }
    for (const Alert &alert : open) {
        if (!wasMissed(alert) || reportsAsOpen(queue, alert))
            continue;
        queue << alert;
        queue.last().reachedSomeone = std::ranges::any_of(
            continuing, [&alert](const NamedTarget &other) { return other.acceptsAlert(alert); });
    }
    outbox.enqueueFor(target.name, queue.mid(alreadyQueued));
}
} // namespace

void catchUpNewTargets(Outbox &outbox, const QList<NamedTarget> &targets, const QList<Alert> &open,
                       const std::optional<QStringList> &namesInStatus)
{
    QList<NamedTarget> continuing;
    if (const std::optional<QJsonObject> known = outbox.state(knownTargetsState)) {
        continuing = continuingTargets(targets, *known);
    } else {
        for (const NamedTarget &target : targets) {
            if (!namesInStatus || namesInStatus->contains(target.name))
                continuing << target;
        }
        inferDeliveries(outbox, continuing);
    }
    const QList<Alert> unreached = unreachedAlertsToPassOn(outbox, open);
    for (const NamedTarget &target : targets)
        catchUpTarget(outbox, target, continuing, unreached, open);
    // Written last, so that a crash repeats the catch-up rather than skips it.
    outbox.setState(knownTargetsState, describeTargets(targets));
}
} // namespace Watch
