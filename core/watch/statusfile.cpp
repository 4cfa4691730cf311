// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/statusfile.h"

#include "core/base/wholefile.h"
#include "core/config/safefile.h"

#include <QCoreApplication>
#include <QJsonDocument>

namespace Watch
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
constexpr qsizetype listedAlerts = 100;

QJsonObject withAttempt(QJsonObject channel, const Message &error)
{
    channel[u"error"] = error.isEmpty() ? QString() : rendered(error);
    if (error.isEmpty())
        channel[u"deliveredAt"] = QDateTime::currentDateTimeUtc().toString(Qt::ISODate);
    return channel;
}

void addAlertToList(QJsonArray &alerts, const Alert &alert, const QString &target)
{
    qsizetype index = 0;
    while (index < alerts.size() && alerts.at(index)[u"id"] != alert.id)
        ++index;
    if (index == alerts.size()) {
        index = 0;
        alerts.prepend(QJsonObject{
            {u"id"_s, alert.id},
            {u"at"_s, alert.at.toString(Qt::ISODate)},
            {u"severity"_s, alert.event == AlertEvent::Ended ? u"resolved"_s : alert.severity},
            {u"title"_s, alert.title.left(300)}});
    }
    QJsonObject entry = alerts.at(index).toObject();
    entry[u"targets"] = entry.value(u"targets").toArray() + target;
    alerts[index] = entry;
    if (alerts.size() > listedAlerts)
        alerts.removeLast();
}
} // namespace

StatusFile::StatusFile(QString path)
    : m_path(std::move(path)),
      m_saved(QJsonDocument::fromJson(readSmallFile(m_path).value_or(QByteArray())).object()),
      m_targets(m_saved.value(u"targets").toObject()),
      m_delivered(m_saved.value(u"delivered").toArray())
{
}

std::optional<QStringList> StatusFile::savedTargetNames() const
{
    if (!m_saved.contains(u"targets"))
        return std::nullopt;
    return m_saved.value(u"targets").toObject().keys();
}

void StatusFile::recordAttempt(const QString &target, const Message &error)
{
    m_targets[target] = withAttempt(m_targets.value(target).toObject(), error);
}

void StatusFile::recordHeartbeat(const Message &error)
{
    m_heartbeat = withAttempt(m_heartbeat, error);
}

void StatusFile::recordDelivery(const QString &target, const Alert &alert)
{
    addAlertToList(m_delivered, alert, target);
}

Expected<void> StatusFile::save(const QMap<QString, QList<Alert>> &queues,
                                const QMap<QString, QStringList> &unreachable)
{
    QJsonObject targets;
    QJsonArray waiting;
    for (auto queue = queues.cbegin(); queue != queues.cend(); ++queue) {
        QJsonObject target = m_targets.value(queue.key()).toObject();
        target[u"waiting"] = queue->size();
        targets[queue.key()] = target;
        for (const Alert &alert : queue->last(std::min(queue->size(), listedAlerts)))
            addAlertToList(waiting, alert, queue.key());
    }
    QJsonObject clusters;
    for (auto cluster = unreachable.cbegin(); cluster != unreachable.cend(); ++cluster)
        clusters[cluster.key()] = QJsonArray::fromStringList(*cluster);
    const QJsonObject status{{u"pid"_s, QCoreApplication::applicationPid()},
                             {u"unreachable"_s, clusters},
                             {u"targets"_s, targets},
                             {u"heartbeat"_s, m_heartbeat},
                             {u"delivered"_s, m_delivered},
                             {u"waiting"_s, waiting}};
    if (status == m_saved)
        return {};
    return writeAtomically(m_path, QJsonDocument(status).toJson(QJsonDocument::Compact),
                           QFileDevice::ReadOwner | QFileDevice::WriteOwner)
        .map([&] { m_saved = status; });
}
} // namespace Watch
