// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/health/problem.h"

#include <QJsonObject>
#include <QMap>

// Acceptances are stored as markers in the incident file, and exchanged with the incidents. Pure.
namespace Core
{
constexpr qsizetype longestAcceptanceReason = 1000; // characters

// Refused if the reason is empty or too long. Without a `duration`, it never expires.
Expected<Acceptance> createAcceptance(const Problem &problem, const QString &author,
                                      const QString &reason,
                                      std::optional<std::chrono::seconds> duration,
                                      const QDateTime &now);

// Returns a revoked copy. It stays stored, so that it replaces the acceptance on other computers
// too.
Acceptance revokedAcceptance(Acceptance acceptance, const QDateTime &now);

// Returns the decision dated after the stored one for the same problem, even if this computer's
// clock is behind.
Acceptance withTimeAfterStoredDecision(Acceptance decision, const QList<Acceptance> &stored);

// Returns revoked copies of the acceptances whose problem has become worse.
QList<Acceptance> revocationsOfWorsenedProblems(const QList<Acceptance> &acceptances,
                                                const Problems &problems, const QDateTime &now);

QString problemIdOfRisk(const QString &risk);
// The ids of the accepted design risks. Release 1.0 listed them in the profile; such an entry
// counts until there is a decision about its risk.
QStringList acceptedRisksOf(const QList<Acceptance> &acceptances, QStringList inProfile,
                            const QDateTime &now);

QJsonObject acceptanceToJson(const Acceptance &acceptance);
std::optional<Acceptance> acceptanceFromJson(const QJsonObject &json);

QList<Acceptance> acceptancesFromMarkers(const QMap<QString, QString> &markers);

// Returns markers for the `offered` acceptances that are newer than the stored decision about the
// same problem.
QMap<QString, QString> markersForNewerAcceptances(const QList<Acceptance> &offered,
                                                  const QMap<QString, QString> &markers);
} // namespace Core
