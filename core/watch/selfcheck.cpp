// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/selfcheck.h"

#include "core/incidents/incidentjson.h"

#include <QUuid>

#include <algorithm>

namespace Watch
{
namespace
{
using namespace Core;
using namespace std::chrono_literals;

constexpr auto targetFailsAfter = 2min; // longer than the restart of a server
constexpr auto alertIsStuckAfter = 5min;
constexpr auto storageFailsAfter = 3s; // longer than one retry
constexpr auto storageRecoversAfter = 1min; // a nearly full disk accepts a write now and then

// A clock that is set back must not postpone an alarm.
std::chrono::seconds timeBetween(const QDateTime &one, const QDateTime &other)
{
    return std::chrono::seconds(std::abs(one.secsTo(other)));
}
} // namespace

SelfCheck::SelfCheck(Outbox &outbox, QList<NamedTarget> targets)
    : m_outbox(outbox), m_targets(std::move(targets))
{
}

// Empty if no alert waits. A mail that only some recipients lack does not count.
std::optional<std::chrono::seconds> SelfCheck::longestWait(const QString &target,
                                                           const QDateTime &now) const
{
    std::optional<std::chrono::seconds> longest;
    const QList<Alert> queue = m_outbox.queue(target);
    for (const Alert &alert : queue) {
        if (alert.recipients.isEmpty())
            longest = std::max(longest.value_or(0s), timeBetween(alert.at, now));
    }
    return longest;
}

void SelfCheck::checkTargets(const QMap<QString, Error> &errors, const QDateTime &now)
{
    for (const IncidentRecord &fault : openFaults(failingTargetType)) {
        const bool isRemoved
            = std::ranges::count(m_targets, fault.subject, &NamedTarget::name) == 0;
        if (isRemoved || !longestWait(fault.subject, now))
            announce(AlertEvent::Ended, failingTargetType, fault, now);
    }
    QStringList failing;
    for (auto error = errors.cbegin(); error != errors.cend(); ++error) {
        const std::optional<std::chrono::seconds> wait = longestWait(error.key(), now);
        if (wait && (*wait >= targetFailsAfter || error->kind == ErrorKind::AuthRefused))
            failing << error.key();
    }
    const bool warningsArrive
        = std::ranges::any_of(m_targets, [&failing](const NamedTarget &target) {
              return !target.onlyCritical && !failing.contains(target.name);
          });
    for (const QString &name : std::as_const(failing)) {
        IncidentRecord fault;
        fault.subject = name;
        fault.severity = warningsArrive ? VerdictState::Warning : VerdictState::Bad;
        fault.title = Message::tr("Alert target %1 is failing", {name});
        fault.cause = errors.value(name).what;
        fault.nextStep = Message::tr(
            "Fix or remove the target. The Alerts page lists the alerts that are waiting.");
        raise(failingTargetType, fault, now);
    }
}

void SelfCheck::checkStorage(const QString &folder, const Message &problem, const QDateTime &now)
{
    const bool fails = !problem.isEmpty();
    if (std::exchange(m_storageFails, fails) != fails || !m_storageChangedAt.isValid())
        m_storageChangedAt = now;
    const std::chrono::seconds unchangedFor = timeBetween(m_storageChangedAt, now);
    if (fails && unchangedFor >= storageFailsAfter) {
        IncidentRecord fault;
        fault.subject = folder;
        fault.severity = VerdictState::Warning;
        fault.title = Message::tr("State folder is not writable");
        fault.cause = problem;
        fault.nextStep = Message::tr("Check the free space and permissions of %1. Alerts are still "
                                     "sent, but a restart may lose or repeat some.",
                                     {folder});
        raise(failingStorageType, fault, now);
    } else if (!fails && unchangedFor >= storageRecoversAfter) {
        for (const IncidentRecord &fault : openFaults(failingStorageType))
            announce(AlertEvent::Ended, failingStorageType, fault, now);
    }
}

bool SelfCheck::hasStuckAlert(const QDateTime &now) const
{
    const Faults failing = openFaults(failingTargetType);
    const auto isStuck = [&](const Alert &alert) {
        // A target that works again never receives the reports about itself, and nobody needs them.
        const bool isObsolete = alert.type == failingTargetType && !failing.contains(alert.subject);
        return !alert.reachedSomeone && !isObsolete
            && timeBetween(alert.at, now) >= alertIsStuckAfter;
    };
    return std::ranges::any_of(m_targets, [&](const NamedTarget &target) {
        const QList<Alert> queue = m_outbox.queue(target.name);
        return std::ranges::any_of(queue, isStuck);
    });
}

QList<Alert> SelfCheck::openAlerts(const QDateTime &now) const
{
    QList<Alert> alerts;
    for (const QStringView type : {failingTargetType, failingStorageType}) {
        for (const IncidentRecord &fault : openFaults(type))
            alerts << watcherAlert(AlertEvent::Opened, type, fault, now);
    }
    return alerts;
}

SelfCheck::Faults SelfCheck::openFaults(QStringView type) const
{
    Faults faults;
    const QJsonObject stored = m_outbox.state(type.toString()).value_or(QJsonObject());
    for (const QJsonValue value : stored) {
        if (const Expected<IncidentRecord> fault = incidentFromJson(value.toObject()))
            faults.insert(fault->subject, *fault);
    }
    return faults;
}

void SelfCheck::raise(QStringView type, IncidentRecord fault, const QDateTime &now)
{
    const Faults open = openFaults(type);
    const auto before = open.constFind(fault.subject);
    fault.causeIsStated = true;
    if (before == open.cend()) {
        fault.id = QUuid::createUuid().toString(QUuid::Id128).left(12);
        fault.from = now;
        announce(AlertEvent::Opened, type, fault, now);
    } else if (fault.severity == VerdictState::Bad && before->severity != VerdictState::Bad) {
        fault.id = before->id;
        fault.from = before->from;
        announce(AlertEvent::Worsened, type, fault, now);
    }
}

void SelfCheck::announce(AlertEvent event, QStringView type, IncidentRecord fault,
                         const QDateTime &now)
{
    QJsonObject stored = m_outbox.state(type.toString()).value_or(QJsonObject());
    if (event == AlertEvent::Ended) {
        fault.until = now;
        stored.remove(fault.id);
    } else {
        stored.insert(fault.id, incidentToJson(fault));
    }
    Alert alert = watcherAlert(event, type, fault, now);
    if (event != AlertEvent::Opened)
        alert.previousSeverity = severityCode(openFaults(type).value(fault.subject).severity);
    m_outbox.setState(type.toString(), stored, alert);
    emit notice(Message::tr("Alert: %1", {alert.title}));
}
} // namespace Watch
