// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/output/statustext.h"

#include "core/ctl/output/guesttext.h"
#include "core/ctl/output/texttable.h"
#include "core/model/health/health.h"
#include "core/model/health/jobs.h"
#include "core/model/health/problemrows.h"
#include "core/model/health/statusfindings.h"
#include "core/model/health/verdicts.h"
#include "core/model/prediction/designrisks.h"
#include "core/model/prediction/nextfailure.h"

#include <algorithm>

namespace Ctl
{
namespace
{
using namespace Core;

constexpr qsizetype statusWidth = 100;
constexpr qsizetype listedGuests = 6;

QString verdictText(VerdictState state)
{
    static constexpr std::array words{
        QT_TRANSLATE_NOOP("Core", "unknown"), QT_TRANSLATE_NOOP("Core", "good"),
        QT_TRANSLATE_NOOP("Core", "warning"), QT_TRANSLATE_NOOP("Core", "bad")};
    static_assert(words.size() == size_t(VerdictState::Bad) + 1);
    return rendered(message(words[size_t(state)]));
}

QString contactSinceText(const Contact &contact)
{
    return contact.since ? QLocale().toString(contact.since->toLocalTime(), QLocale::ShortFormat)
                         : QStringLiteral("?");
}

QString contactText(const Contact &contact)
{
    switch (contact.state) {
    case ContactState::NeverTried:
    case ContactState::Connecting:
        return rendered(Message::tr("connecting"));
    case ContactState::Connected:
        return rendered(Message::tr("connected"));
    case ContactState::Silent:
    case ContactState::Lost:
        return contact.since
            ? rendered(Message::tr("no response since %1", {contactSinceText(contact)}))
            : rendered(Message::tr("cannot be reached"));
    case ContactState::NeedsAnswer:
        return rendered(Message::tr("waiting for user input"));
    case ContactState::Refused:
        break;
    }
    return rendered(Message::tr("login refused"));
}

QString machinePowerText(const Machine &machine)
{
    if (machine.kind == MachineKind::QuorumServer)
        return {};
    for (const Observed<BmcState> &view : machine.bmc) {
        const PowerState powerState = view.known() ? view.value->power : PowerState::Unknown;
        if (powerState == PowerState::On || powerState == PowerState::Off)
            return powerText(powerState);
    }
    return powerText(PowerState::Unknown);
}

QString quorumText(const Machine &machine)
{
    if (machine.kind == MachineKind::QuorumServer)
        return {};
    if (!machine.quorum.known())
        return rendered(Message::tr("quorum unknown"));
    const QuorumState &quorum = *machine.quorum.value;
    const char *words = quorum.quorate ? QT_TRANSLATE_N_NOOP("Core", "quorate, %1 of %n vote(s)")
                                       : QT_TRANSLATE_N_NOOP("Core", "no quorum, %1 of %n vote(s)");
    return rendered(message(words, {qint64(quorum.totalVotes)}, quorum.expectedVotes));
}

QStringList verdictRow(const QString &name, const Verdict &verdict)
{
    QString words = rendered(verdict.headline);
    const QString reason = rendered(verdict.reason);
    if (!reason.isEmpty() && !words.contains(reason))
        words += (words.isEmpty() ? QString() : QStringLiteral(" - ")) + reason;
    return {name, verdict.applies ? verdictText(verdict.state) : QStringLiteral("-"), words};
}

QStringList machineRow(const Machine &machine, const ClusterSnapshot &snapshot)
{
    QString contact = contactText(machine.contact);
    if (machine.contact.error)
        contact += QStringLiteral(" (") + rendered(machine.contact.error->what) + u')';
    return {machine.name.text(), verdictText(stateOf(machine, snapshot)), machinePowerText(machine),
            quorumText(machine), contact};
}

// The prediction for each failure, with the steps of those that have a bad outcome.
QString failuresText(const Health &health, const ClusterSnapshot &snapshot)
{
    QList<QStringList> rows;
    for (const Prediction &prediction : health.failures) {
        if (prediction.designRisk)
            continue;
        rows << QStringList{rendered(sentenceOf(prediction)), verdictText(prediction.state),
                            rendered(outcomeSummary(prediction))};
        if (prediction.state == VerdictState::Ok)
            continue;
        for (const Consequence &line : prediction.timeline)
            rows << QStringList{QStringLiteral("  ") + rendered(timeRangeText(line)),
                                verdictText(line.state), rendered(line.text)};
    }
    for (const Prediction &pair :
         harmfulFailurePairs(health.failures, snapshot, replicationOf(snapshot)))
        rows << QStringList{rendered(failureSequenceText(pair.failures)), verdictText(pair.state),
                            rendered(outcomeSummary(pair))};
    return rows.isEmpty()
        ? QString()
        : u'\n' + rendered(Message::tr("Failure scenarios:")) + u'\n' + textTable(rows);
}

QString risksText(const Health &health)
{
    QList<QStringList> rows;
    for (const Prediction &risk : health.designRisks)
        rows << QStringList{riskId(risk.failures),
                            risk.accepted ? rendered(Message::tr("accepted"))
                                          : verdictText(risk.state),
                            rendered(sentenceOf(risk)), rendered(outcomeSummary(risk))};
    return rows.isEmpty()
        ? QString()
        : u'\n' + rendered(Message::tr("Design risks:")) + u'\n' + textTable(rows);
}

bool isGuestInTrouble(const GuestView &guest)
{
    if (guest.state == GuestState::Running)
        return runsTwice(guest);
    return guest.state != GuestState::Stopped || shouldRun(guest);
}

QString statusGuestsText(QList<GuestView> guests, Verbosity verbosity)
{
    QString rest;
    if (verbosity == Verbosity::Normal && guests.size() > listedGuests + 1) {
        std::stable_partition(guests.begin(), guests.end(), isGuestInTrouble);
        rest = rendered(Message::tr("and %1 more (see --verbose)",
                                    {qint64(guests.size() - listedGuests)}))
            + u'\n';
        guests.resize(listedGuests);
    }
    QList<QStringList> rows;
    for (const GuestView &guest : std::as_const(guests))
        rows << QStringList{longGuestName(guest.id, guest.name), rendered(guestStateText(guest)),
                            guestNodesText(guest),
                            rendered(guest.highlyAvailable
                                         ? Message::tr("HA: %1", {guestHaText(guest)})
                                         : Message::tr("not under HA"))};
    return rows.isEmpty() ? QString() : u'\n' + textTable(rows) + rest;
}

QString problemStateText(const Problem &problem)
{
    if (problem.acceptance)
        return rendered(Message::tr("accepted"));
    return problem.isAdvice() ? rendered(Message::tr("advice")) : verdictText(problem.state);
}

// The others have their own sections.
bool isListedInVerboseStatus(const Problem &problem)
{
    return !problem.isAdvice()
        || (problem.kind != ProblemKind::DesignRisk && !isCheckResult(problem.kind));
}

// The problem of the banner is listed even if it is not the first of its row.
Problems problemsInStatus(const Problems &problems, const ProblemSummary &summary,
                          Verbosity verbosity)
{
    Problems listed;
    if (verbosity != Verbosity::Normal) {
        for (const Problem &problem : problems) {
            const ProblemRow *row = summary.openRowOf(problem.id());
            if (isListedInVerboseStatus(problem))
                listed << (row && row->members == Problems{problem} ? row->lead() : problem);
        }
        return listed;
    }
    const std::optional<Problem> urgent = urgentProblem(problems);
    for (const ProblemRow &row : summary.open) {
        if (row.needsAttention())
            listed << row.lead();
        if (urgent && urgent != row.members.first()
            && (row.members + row.effects).contains(*urgent))
            listed << *urgent;
    }
    return listed;
}

QString statusProblemsText(const Problems &listed)
{
    const std::optional<Problem> urgent = urgentProblem(listed);
    QList<QStringList> rows;
    for (const Problem &problem : listed) {
        rows << QStringList{problemStateText(problem), rendered(problem.headline())};
        if (!problem.cause.isEmpty() && problem.cause != problem.consequence)
            rows << QStringList{{}, rendered(problem.cause)};
        if (problem == urgent && !problem.nextStep.isEmpty())
            rows << QStringList{{}, rendered(problem.nextStep)};
    }
    return rows.isEmpty() ? rendered(Message::tr("No open problems")) + u'\n'
                          : wrappedTable(rows, statusWidth);
}

QString adviceCountText(const ProblemSummary &summary)
{
    const qint64 advice = summary.adviceCount();
    const qint64 accepted = summary.accepted.size();
    if (accepted > 0)
        return rendered(Message::tr("Advice: %1; accepted problems: %2 (see --verbose)",
                                    {advice, accepted}))
            + u'\n';
    return advice > 0 ? rendered(Message::tr("Advice: %1 (see --verbose)", {advice})) + u'\n'
                      : QString();
}

QString findingText(const Finding &finding)
{
    if (!finding.since)
        return rendered(finding.text);
    const QString moment
        = QLocale().toString(finding.since->at.toLocalTime(), QLocale::ShortFormat);
    const char *const text = finding.since->orEarlier
        ? QT_TRANSLATE_NOOP("Core", "%1 (since at least %2)")
        : QT_TRANSLATE_NOOP("Core", "%1 (since %2)");
    return rendered(message(text, {MessageList{finding.text}, moment}));
}
} // namespace

QString powerText(PowerState state)
{
    return state == PowerState::On ? rendered(Message::tr("power on"))
        : state == PowerState::Off ? rendered(Message::tr("power off"))
                                   : rendered(Message::tr("power unknown"));
}

QString statusText(const ClusterSnapshot &snapshot, const Health &health, Verbosity verbosity)
{
    const ProblemSummary summary = problemSummaryOf(health.problems);
    QList<QStringList> machines;
    for (const Machine &machine : snapshot.machines)
        machines << machineRow(machine, snapshot);
    QString text = snapshot.clusterName + QStringLiteral("\n\n")
        + wrappedTable({verdictRow(rendered(Message::tr("Service")), health.service),
                        verdictRow(rendered(Message::tr("Data")), health.data),
                        verdictRow(rendered(Message::tr("Failover")), health.nextFailure)},
                       statusWidth)
        + u'\n' + wrappedTable(machines, statusWidth)
        + statusGuestsText(guestsOf(snapshot), verbosity) + u'\n'
        + statusProblemsText(problemsInStatus(health.problems, summary, verbosity));
    if (const std::optional<Job> job = runningAction(snapshot))
        text += rendered(runningJobText(*job)).simplified() + u'\n';
    if (verbosity == Verbosity::Normal)
        return text + adviceCountText(summary);
    text += failuresText(health, snapshot) + risksText(health);
    const QList<Finding> findings = statusFindingsOf(health, snapshot);
    for (const Finding &finding : findings)
        text += (&finding == &findings.first() ? QStringLiteral("\n") : QString())
            + QStringLiteral("- ") + findingText(finding) + u'\n';
    return text;
}
} // namespace Ctl
