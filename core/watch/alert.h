// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentrecord.h"

#include <QJsonObject>

namespace Watch
{
enum class AlertEvent : quint8 { Opened, Worsened, Ended, Test };

// Targets that track each incident cannot use a summary and receive the individual alerts. The
// other targets receive only the summary.
enum class AlertAudience : quint8 { All, Tracking, Reading };

// The types of the alerts that are not about a cluster's incident.
inline constexpr QStringView summaryType = u"summary";
inline constexpr QStringView failingTargetType = u"watcher-target";
inline constexpr QStringView failingStorageType = u"watcher-storage";
inline constexpr QStringView droppedAlertsType = u"watcher-queue";

// One message for the targets. Its text is already translated, so any thread can send it.
struct Alert {
    QString id; // unique, and the same in every attempt to send it
    AlertEvent event = AlertEvent::Test;
    QDateTime at;
    QString cluster = {};
    QString incident = {};
    QString type = {};
    QString subject = {};
    QString severity = {}; // "warning" or "critical"; "info" for a test
    QString previousSeverity = {}; // the severity of the previous alert about this incident, if any
    QDateTime from = {};
    QDateTime until = {};
    QString title = {}; // one line
    QString message = {};
    // The remaining recipients of a partly delivered mail. Empty means all recipients.
    QStringList recipients = {};
    AlertAudience audience = AlertAudience::All;
    bool reachedSomeone = false; // whether any target has accepted it
    friend bool operator==(const Alert &, const Alert &) = default;
};

QString severityCode(Core::VerdictState severity);

// These use the installed translators. Main thread.
Alert alertOf(AlertEvent event, const QString &cluster, const Core::IncidentRecord &record,
              const QDateTime &now);
// Summarizes the warnings that a cluster already had when the watcher started.
Alert summaryAlert(const QString &cluster, const QList<Core::IncidentRecord> &records,
                   const QDateTime &now);
// Reports a fault of the watcher itself, so the alert has no cluster.
Alert watcherAlert(AlertEvent event, QStringView type, const Core::IncidentRecord &fault,
                   const QDateTime &now);
Alert testAlert(const QDateTime &now);

// A flat object of strings: the stored form, the default webhook body, and the values that
// templates and commands receive. The keys are a public interface, see binomectl-watch(1).
QJsonObject toJson(const Alert &alert);
Alert alertFromJson(const QJsonObject &json);
} // namespace Watch
