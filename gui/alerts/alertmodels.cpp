// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/alerts/alertmodels.h"

#include "gui/alerts/targetdialog.h"
#include "gui/base/words.h"

#include <QJsonArray>

#include <algorithm>

namespace Gui
{
using namespace Qt::StringLiterals;

namespace
{
Cell deliveryCell(const QJsonValue &status)
{
    const int waiting = status[u"waiting"].toInt();
    if (const QString error = status[u"error"].toString(); !error.isEmpty())
        return {
            .text = Words::joined(
                {waiting > 0 ? TargetModel::tr("%n alert(s) waiting", nullptr, waiting) : QString(),
                 error}),
            .tone = Tone::Bad,
            .sign = true};
    const QDateTime at = QDateTime::fromString(status[u"deliveredAt"].toString(), Qt::ISODate);
    if (at.isValid())
        return {.text = Words::moment(at), .tone = Tone::Ok, .sign = true};
    return plainCell(status.isObject() ? TargetModel::tr("No alert yet")
                                       : TargetModel::tr("Unknown"));
}

QString subscriptionText(const Core::AlertTarget &target)
{
    if (target.isHeartbeat)
        return TargetModel::tr("A request every %1")
            .arg(Core::durationText(
                std::chrono::seconds(target.settings[u"intervalSeconds"].toInt(60))));
    return target.settings[u"minimumSeverity"] == "critical"_L1
        ? TargetDialog::tr("Critical only")
        : TargetDialog::tr("Warning and critical");
}
} // namespace

QJsonValue deliveryStatusOf(const Core::AlertTarget &target, const Core::WatcherState &watcher)
{
    return target.isHeartbeat ? watcher.status[u"heartbeat"]
                              : watcher.status[u"targets"][target.name()];
}

qsizetype deliveryFaultCount(const Core::WatcherState &watcher, const QString &cluster)
{
    if (!watcher.watches(cluster))
        return !watcher.isRunning && watcher.indexOfCluster(cluster) >= 0 ? 1 : 0;
    return std::ranges::count_if(
        Core::alertTargetsOf(watcher), [&watcher](const Core::AlertTarget &target) {
            return !deliveryStatusOf(target, watcher)[u"error"].toString().isEmpty();
        });
}

QStringList TargetModel::headings() const
{
    return {tr("Target"), tr("Receives"), tr("Last delivery")};
}

void TargetModel::setWatcher(const Core::WatcherState &watcher)
{
    QList<Row> rows;
    for (const Core::AlertTarget &target : Core::alertTargetsOf(watcher)) {
        const QString title = Words::joined(
            {TargetDialog::typeName(target.type()), target.settings[u"name"].toString(),
             target.settings[u"to"].toVariant().toStringList().join(u", ")});
        const QJsonValue status = deliveryStatusOf(target, watcher);
        rows << Row{
            .key = QString::number(rows.size()) + target.name(),
            .cells = {plainCell(title), plainCell(subscriptionText(target)), deliveryCell(status)}};
    }
    setRows(rows);
}

QStringList SentAlertModel::headings() const
{
    return {tr("Time"), tr("Alert"), tr("Delivered to")};
}

void SentAlertModel::setWatcher(const Core::WatcherState &watcher)
{
    const QMap<QString, Tone> tones{
        {u"resolved"_s, Tone::Ok}, {u"warning"_s, Tone::Warning}, {u"critical"_s, Tone::Bad}};
    QList<Row> rows;
    for (const QString &list : {u"waiting"_s, u"delivered"_s}) {
        for (const QJsonValue alert : watcher.status[list].toArray()) {
            const QDateTime at = QDateTime::fromString(alert[u"at"].toString(), Qt::ISODate);
            Cell targets = plainCell(alert[u"targets"].toVariant().toStringList().join(u", "));
            if (list == u"waiting")
                targets = {.text = tr("Waiting for %1").arg(targets.text),
                           .tone = Tone::Warning,
                           .sign = true};
            rows << Row{.key = list + alert[u"id"].toString(),
                        .cells = {{.text = Words::moment(at), .order = at.toMSecsSinceEpoch()},
                                  {.text = alert[u"title"].toString(),
                                   .tone = tones.value(alert[u"severity"].toString()),
                                   .sign = true},
                                  targets}};
        }
    }
    setRows(rows);
}
} // namespace Gui
