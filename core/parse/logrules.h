// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/logevent.h"

#include <QStringList>

#include <optional>

// The log lines of the cluster programs that matter for an incident. Any thread.
namespace Core
{
// Sets the kind, node, subject, duration and detail. Returns no value for an irrelevant line.
std::optional<LogEvent> classifiedLogLine(const QString &program, const QString &text);

// Whether the program starts guests automatically.
bool isHaManager(const QString &program);
// Promotions are classified as a start, and demotions as a stop.
bool isPromotionResult(const LogEvent &event);
bool isDemotionResult(const LogEvent &event);
bool isMigrationResult(const LogEvent &event);
// A manual fence that was logged after it had ended, and not when it was requested.
bool isManualFenceResult(const LogEvent &event);
// The result of a fence from the daemon that ran it. The controller usually logs it too.
bool isFencerResult(const LogEvent &event);
// A regular expression that matches the programs that often report a fault in free text.
QString faultReportingPrograms();

// Returns the programs' syslog identifiers. See also statedFaultPrograms().
QStringList loggingPrograms();
// Every relevant line contains one of these strings, so a node can filter its log with `grep -F`.
QStringList logFragments();
// An extended regular expression for the lines that a program repeats while it retries.
QString retryLogLinePattern();
} // namespace Core
