// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/acceptances.h"

#include "core/model/facts/firstof.h"
#include "core/model/health/problemlinks.h"
#include "core/model/health/verdicts.h"

#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
constexpr auto acceptanceMarkerPrefix = "accepted/"_L1;
constexpr qsizetype longestAcceptedId = 500;

// Returns a time after `previous`, even if this computer's clock is behind, so that two decisions
// never have the same time.
QDateTime nextDecisionTime(const QDateTime &previous, const QDateTime &now)
{
    return std::max(now, previous.addMSecs(1));
}
} // namespace

Expected<Acceptance> createAcceptance(const Problem &problem, const QString &author,
                                      const QString &reason,
                                      std::optional<std::chrono::seconds> duration,
                                      const QDateTime &now)
{
    if (reason.trimmed().isEmpty())
        return failure(ErrorKind::Refused, Message::tr("A reason is required"));
    if (reason.size() > longestAcceptanceReason)
        return failure(ErrorKind::Refused,
                       Message::tr("The reason is too long: the limit is %1 characters",
                                   {qint64(longestAcceptanceReason)}));
    return Acceptance{.problem = problem.id(),
                      .state = problem.state,
                      .at = now,
                      .until = duration ? now.addSecs(duration->count()) : QDateTime(),
                      .author = author,
                      .reason = reason.simplified()};
}

Acceptance revokedAcceptance(Acceptance acceptance, const QDateTime &now)
{
    acceptance.at = nextDecisionTime(acceptance.at, now);
    acceptance.until = acceptance.at;
    return acceptance;
}

Acceptance withTimeAfterStoredDecision(Acceptance decision, const QList<Acceptance> &stored)
{
    if (const Acceptance *earlier = firstWith(stored, &Acceptance::problem, decision.problem))
        decision.at = nextDecisionTime(earlier->at, decision.at);
    return decision;
}

QList<Acceptance> revocationsOfWorsenedProblems(const QList<Acceptance> &acceptances,
                                                const Problems &problems, const QDateTime &now)
{
    QList<Acceptance> outgrown;
    for (const Acceptance &acceptance : acceptances) {
        const auto isWorseNow = [&acceptance](const Problem &problem) {
            return rank(problem.state) > rank(acceptance.state) && problem.explainedBy.isEmpty()
                && problemTopicOf(problem.id()) == problemTopicOf(acceptance.problem);
        };
        if (isInForce(acceptance, now) && firstOf(problems, isWorseNow))
            outgrown << revokedAcceptance(acceptance, now);
    }
    return outgrown;
}

QString problemIdOfRisk(const QString &risk)
{
    return Problem{.kind = ProblemKind::DesignRisk}.code() + u':' + risk;
}

QStringList acceptedRisksOf(const QList<Acceptance> &acceptances, QStringList inProfile,
                            const QDateTime &now)
{
    const QString prefix = problemIdOfRisk({});
    QStringList risks = std::move(inProfile);
    for (const Acceptance &decision : acceptances) {
        if (!decision.problem.startsWith(prefix))
            continue;
        const QString risk = decision.problem.mid(prefix.size());
        risks.removeAll(risk);
        if (isInForce(decision, now))
            risks << risk;
    }
    return risks;
}

QJsonObject acceptanceToJson(const Acceptance &acceptance)
{
    return {{u"problem"_s, acceptance.problem},
            {u"severity"_s, severityWord(acceptance.state)},
            {u"at"_s, acceptance.at.toUTC().toString(Qt::ISODateWithMs)},
            {u"until"_s, acceptance.until.toUTC().toString(Qt::ISODateWithMs)},
            {u"author"_s, acceptance.author},
            {u"reason"_s, acceptance.reason}};
}

std::optional<Acceptance> acceptanceFromJson(const QJsonObject &json)
{
    const auto time = [](const QString &text) {
        return QDateTime::fromString(text, Qt::ISODateWithMs).toUTC();
    };
    constexpr std::array states{VerdictState::Unknown, VerdictState::Ok, VerdictState::Warning,
                                VerdictState::Bad};
    const VerdictState *state = firstWith(states, severityWord, json["severity"_L1].toString());
    const QString until = json["until"_L1].toString();
    const Acceptance acceptance{.problem = json["problem"_L1].toString(),
                                .state = state ? *state : VerdictState::Ok,
                                .at = time(json["at"_L1].toString()),
                                .until = time(until),
                                .author = json["author"_L1].toString().left(longestAcceptedId),
                                .reason = json["reason"_L1].toString()};
    const bool isValid = state && acceptance.at.isValid()
        && (until.isEmpty() || acceptance.until.isValid()) && !acceptance.problem.isEmpty()
        && acceptance.problem.size() <= longestAcceptedId
        && acceptance.reason.size() <= longestAcceptanceReason;
    return isValid ? std::optional(acceptance) : std::nullopt;
}

QList<Acceptance> acceptancesFromMarkers(const QMap<QString, QString> &markers)
{
    QList<Acceptance> acceptances;
    for (auto marker = markers.cbegin(); marker != markers.cend(); ++marker) {
        if (!marker.key().startsWith(acceptanceMarkerPrefix))
            continue;
        if (const auto acceptance
            = acceptanceFromJson(QJsonDocument::fromJson(marker->toUtf8()).object()))
            acceptances << *acceptance;
    }
    return acceptances;
}

QMap<QString, QString> markersForNewerAcceptances(const QList<Acceptance> &offered,
                                                  const QMap<QString, QString> &markers)
{
    const QList<Acceptance> stored = acceptancesFromMarkers(markers);
    QMap<QString, QString> newer;
    for (const Acceptance &acceptance : offered) {
        const Acceptance *known = firstWith(stored, &Acceptance::problem, acceptance.problem);
        if (known && known->at >= acceptance.at)
            continue;
        const QByteArray json
            = QJsonDocument(acceptanceToJson(acceptance)).toJson(QJsonDocument::Compact);
        newer.insert(acceptanceMarkerPrefix + acceptance.problem, QString::fromUtf8(json));
    }
    return newer;
}
} // namespace Core
