// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

#include <optional>

// Log lines that report a failure in a cluster or storage program, recognised by their level or
// vocabulary rather than by their exact wording. Their meaning is unknown, so they are only
// quoted. Any thread.
namespace Core
{
enum class SymptomWeight : quint8 {
    Grave, // a failure even while the node starts or stops
    Ordinary, // also logged during an orderly start or stop
    Sporadic, // occasionally logged by a healthy cluster
};

// Returns nullopt if the line reports no failure, or is routine.
std::optional<SymptomWeight> symptomWeightOf(const QString &program, const QString &text);

// Patterns for `grep -i -E` on whole lines. A symptom matches one of symptomLinePatterns() and none
// of routineLinePatterns().
QStringList symptomLinePatterns();
QStringList routineLinePatterns();
// The syslog identifiers whose symptoms can have a priority below warning.
QStringList symptomPrograms();
} // namespace Core
