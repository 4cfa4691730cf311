// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/problems.h"

#include "core/action/safety/verbcommand.h"
#include "core/base/terminal.h"
#include "core/base/username.h"
#include "core/ctl/actionoptions.h"
#include "core/ctl/commandline.h"
#include "core/ctl/commands/incidentsources.h"
#include "core/ctl/console.h"
#include "core/ctl/onecluster.h"
#include "core/ctl/output/remedyword.h"
#include "core/ctl/output/statusjson.h"
#include "core/ctl/storedincidents.h"
#include "core/incidents/acceptances.h"
#include "core/incidents/incidentfile.h"
#include "core/incidents/incidentstore.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/fitproblems.h"
#include "core/model/health/problemlinks.h"
#include "core/model/health/problemrows.h"
#include "core/plan/problemfix.h"
#include "core/session/session.h"

#include <QEventLoop>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace Ctl
{
namespace
{
using namespace Core;

constexpr Option forOption{"--for", "TIME",
                           QT_TRANSLATE_NOOP("Core", "End the acceptance after 90m, 12h, 7d...")};

constexpr const char *problemsCommand = "problems";

struct ProblemsCall {
    QString cluster; // as typed
    ClusterProfile profile;
    QString id;
    bool json = false;
    std::optional<QString> reason;
    std::optional<std::chrono::seconds> duration;
};

QString shortLocalTimeText(const QDateTime &at)
{
    return QLocale().toString(at.toLocalTime(), QLocale::ShortFormat);
}

Message acceptanceText(const Acceptance &acceptance)
{
    if (!acceptance.at.isValid())
        return Message::tr("Accepted in the profile");
    if (!acceptance.until.isValid())
        return Message::tr("Accepted by %1: %2", {acceptance.author, acceptance.reason});
    return Message::tr(
        "Accepted by %1 until %2: %3",
        {acceptance.author, shortLocalTimeText(acceptance.until), acceptance.reason});
}

Message problemHeading(const Problem &problem)
{
    constexpr std::array headings{
        QT_TRANSLATE_NOOP("Core", "Unknown: %1"), QT_TRANSLATE_NOOP("Core", "Advice: %1"),
        QT_TRANSLATE_NOOP("Core", "Warning: %1"), QT_TRANSLATE_NOOP("Core", "Critical: %1")};
    return message(headings.at(size_t(problem.state)), {MessageList{problem.title}});
}

QString fixCommandOf(const Problem &problem, const ClusterSnapshot &snapshot)
{
    const std::optional<Verb> fix = fixOf(problem, snapshot);
    return fix ? commandFor(*fix, snapshot) : QString();
}

MessageList problemDetails(const Problem &problem, const ClusterSnapshot &snapshot)
{
    MessageList lines;
    if (!problem.cause.isEmpty())
        lines << Message::tr("Cause: %1", {MessageList{problem.cause}});
    if (problem.consequence != problem.cause)
        lines << problem.consequence;
    if (!problem.nextStep.isEmpty())
        lines << Message::tr("Next step: %1", {MessageList{problem.nextStep}});
    if (const QString command = fixCommandOf(problem, snapshot); !command.isEmpty())
        lines << Message::tr("Command: %1", {command});
    if (problem.since && problem.since->at.isValid())
        lines << (problem.since->orEarlier
                      ? Message::tr("Since at least %1", {shortLocalTimeText(problem.since->at)})
                      : Message::tr("Since %1", {shortLocalTimeText(problem.since->at)}));
    if (problem.acceptance)
        lines << acceptanceText(*problem.acceptance);
    lines.removeIf([](const Message &line) { return line.isEmpty(); });
    return lines;
}

MessageList rowDetails(const ProblemRow &row, const ClusterSnapshot &snapshot)
{
    MessageList lines = problemDetails(row.lead(), snapshot);
    lines << Message::tr("ID: %1", {row.id});
    for (const Problem &member : row.members.size() > 1 ? row.members : Problems())
        lines << Message::tr("Includes: %1 (%2)", {MessageList{member.title}, member.id()});
    for (const Problem &effect : row.effects)
        lines << Message::tr("Explains: %1 (%2)", {MessageList{effect.title}, effect.id()});
    return lines;
}

void writeProblemId(JsonWriter &json, const Problem &problem)
{
    json.value(problem.id());
}

void writeProblemRow(JsonWriter &json, const ProblemRow &row)
{
    json.object({{"id", row.id},
                 {"title", rendered(row.title)},
                 {"severity", severityWord(row.lead().state)},
                 {"problems", listOf(row.members, writeProblemId)},
                 {"explains", listOf(row.effects, writeProblemId)}});
}

void writeAcceptance(JsonWriter &json, const Acceptance &acceptance)
{
    json.object({{"at", acceptance.at},
                 {"until", acceptance.until},
                 {"author", orNull(acceptance.author)},
                 {"reason", orNull(acceptance.reason)}});
}

void writeProblem(JsonWriter &json, const Problem &problem, const ClusterSnapshot &snapshot)
{
    json.object({{"id", problem.id()},
                 {"code", problem.code()},
                 {"subject", orNull(problem.subject)},
                 {"verdict", orNull(stateKeyword(enumWords<VerdictKind>, problem.verdict))},
                 {"severity", severityWord(problem.state)},
                 {"title", rendered(problem.title)},
                 {"cause", orNull(rendered(problem.cause))},
                 {"consequence", orNull(rendered(problem.consequence))},
                 {"nextStep", orNull(rendered(problem.nextStep))},
                 {"remedy", orNull(remedyWord(problem.remedy))},
                 {"fix", orNull(fixCommandOf(problem, snapshot))},
                 {"node", orNull(problem.node)},
                 {"vmid", problem.guest > 0 ? std::optional(problem.guest) : std::nullopt},
                 {"evidence", listOf(problem.evidence, writeEvidence)},
                 {"since", problem.since ? problem.since->at : QDateTime()},
                 {"orEarlier", problem.since && problem.since->orEarlier},
                 {"explainedBy", orNull(problem.explainedBy)},
                 {"accepted", orNull(problem.acceptance, writeAcceptance)}});
}

// Passes the problems of one poll to `use`, which returns the exit code.
int withProblems(const ProblemsCall &call,
                 const std::function<int(const Problems &, const ClusterSnapshot &)> &use)
{
    exchangeWithWatcher(call.profile); // a failure is reported, and the local acceptances apply
    OneCluster cluster(call.profile, readOnlyWaitLimit, true);
    QEventLoop loop;
    QObject::connect(&cluster, &OneCluster::ready, &loop, &QEventLoop::quit);
    const int interrupted = loop.exec();
    if (interrupted != 0)
        return interrupted;
    const Problems problems = loadClusterProblems(cluster.session());
    return use(problems, *cluster.session().monitor().view().snapshot);
}

int listProblems(const ProblemsCall &call, const Problems &problems,
                 const ClusterSnapshot &snapshot)
{
    if (call.json) {
        JsonWriter json;
        json.object({{"format", "problems"},
                     {"cluster", call.profile.name},
                     {"at", QDateTime::currentDateTimeUtc()},
                     {"problems", listOf(problems, problemWriter(snapshot))},
                     {"groups", listOf(problemRowsOf(problems), writeProblemRow)}});
        writeToTerminal(stdout, json.document());
    } else {
        printToStdout(withClusterName(problemsText(problems, snapshot), call.cluster));
    }
    if (firstWith(problems, &Problem::kind, ProblemKind::ClusterUnreachable))
        return CannotReach;
    const auto needsAttention = [&problems](const Problem &problem) {
        return !problem.isAdvice() && !problem.acceptance
            && !rootCauseOf(problem, problems).acceptance;
    };
    return std::ranges::any_of(problems, needsAttention) ? NotWell : Done;
}

int storeAndShare(const ProblemsCall &call, const QList<Acceptance> &decisions, const Message &done)
{
    if (const Expected<void> written = storeDecisions(call.profile.name, decisions); !written)
        return ended(NotWell, written.error().what);
    printMessage(done);
    return exchangeWithWatcher(call.profile);
}

// `id` names a row or a single problem.
Problems problemsNamed(const QString &id, const Problems &problems)
{
    Problems named;
    for (const ProblemRow &row : problemRowsOf(problems)) {
        if (row.id == id && id.startsWith(u"cause:"))
            named << row.members;
    }
    if (const Problem *single
        = firstOf(problems, [&id](const Problem &problem) { return problem.hasId(id); }))
        named << *single;
    const Problem allSettings{.kind = ProblemKind::FailoverUnknown, .state = VerdictState::Unknown};
    if (named.isEmpty() && id == allSettings.id() && firstOf(problems, isSettingProblem))
        named << allSettings;
    return named;
}

int acceptProblem(const ProblemsCall &call, const Problems &problems, const ClusterSnapshot &)
{
    QList<Acceptance> decisions;
    for (const Problem &problem : problemsNamed(call.id, problems)) {
        const Expected<Acceptance> acceptance
            = createAcceptance(problem, userName(), call.reason.value_or(QString()), call.duration,
                               QDateTime::currentDateTimeUtc());
        if (!acceptance)
            return ended(BadInput, acceptance.error().what);
        decisions << *acceptance;
    }
    if (decisions.isEmpty())
        return wrongUsage(Message::tr("the cluster has no problem with the ID %1", {call.id}),
                          problemsCommand);
    return storeAndShare(call, decisions, Message::tr("Problem %1 is accepted.", {call.id}));
}

int reopenListedProblem(const ProblemsCall &call, const Problems &problems, const ClusterSnapshot &)
{
    QList<Acceptance> decisions;
    for (const Problem &problem : problemsNamed(call.id, problems)) {
        if (problem.acceptance)
            decisions << revokedAcceptance(*problem.acceptance, QDateTime::currentDateTimeUtc());
    }
    if (decisions.isEmpty())
        return wrongUsage(Message::tr("problem %1 is not accepted", {call.id}), problemsCommand);
    return storeAndShare(call, decisions, Message::tr("Problem %1 is open.", {call.id}));
}

// A stored acceptance is ended without a connection to the cluster.
int reopenProblem(const ProblemsCall &call)
{
    exchangeWithWatcher(call.profile);
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const QList<Acceptance> stored
        = acceptancesFromMarkers(readStoredIncidentBatch(call.profile.name).markers);
    const Acceptance *acceptance = firstWith(stored, &Acceptance::problem, call.id);
    if (!acceptance || !isInForce(*acceptance, now))
        return withProblems(call, std::bind_front(reopenListedProblem, std::cref(call)));
    return storeAndShare(call, {revokedAcceptance(*acceptance, now)},
                         Message::tr("Problem %1 is open.", {call.id}));
}

// Returns the exit code if an option is wrong.
std::optional<int> readProblemsOptions(const CommandLine &line, ProblemsCall &call)
{
    const std::optional<QString> duration = line.value(forOption);
    call.reason = line.value(reasonOption);
    call.json = line.has(jsonOption);
    call.duration = duration ? parseAcceptanceTime(*duration) : std::nullopt;
    if (duration && !call.duration)
        return wrongUsage(Message::tr("--for takes a time such as 90m, 12h or 7d, up to ten years"),
                          problemsCommand);
    return std::nullopt;
}
} // namespace

std::optional<std::chrono::seconds> parseAcceptanceTime(const QString &text)
{
    using namespace std::chrono;
    static const QRegularExpression pattern(uR"(\A([1-9][0-9]{0,6})([mhd])\z)"_s);
    const QRegularExpressionMatch match = pattern.match(text);
    if (!match.hasMatch())
        return std::nullopt;
    const std::array<seconds, 3> units{minutes(1), hours(1), days(1)};
    const seconds time
        = match.captured(1).toInt() * units.at(size_t(u"mhd"_s.indexOf(match.captured(2))));
    return time <= days(3653) ? std::optional(time) : std::nullopt;
}

Problems loadClusterProblems(Session &session)
{
    const QList<IncidentRecord> records = loadStoredIncidents(session);
    Problems problems;
    for (const TrackedProblem &tracked : session.monitor().problems()) {
        Problem problem = tracked.problem;
        const IncidentRecord *open
            = firstOf(records, [id = problem.id()](const IncidentRecord &record) {
                  return !record.until.isValid() && record.problems.contains(id);
              });
        if (open && problem.since && problem.since->orEarlier)
            problem.since->at = std::min(problem.since->at, open->from);
        problems << problem;
    }
    return problems;
}

ProblemWriter problemWriter(const ClusterSnapshot &snapshot)
{
    return [&snapshot](JsonWriter &json, const Problem &problem) {
        writeProblem(json, problem, snapshot);
    };
}

QString problemsText(const Problems &problems, const ClusterSnapshot &snapshot)
{
    QStringList paragraphs;
    for (const ProblemRow &row : problemRowsOf(problems)) {
        QString text = rendered(problemHeading(row.lead())).simplified() + u'\n';
        for (const Message &line : rowDetails(row, snapshot))
            text += u"    "_s + rendered(line).simplified() + u'\n';
        paragraphs << text;
    }
    return problems.isEmpty() ? rendered(Message::tr("No problems were found.")) + u'\n'
                              : paragraphs.join(u'\n');
}

namespace
{
int runProblems(const CommandLine &line)
{
    ProblemsCall call;
    const QStringList &operands = line.operands();
    if (const std::optional<int> wrong = readProblemsOptions(line, call))
        return *wrong;
    const bool accepts = operands.size() == 3 && operands.at(1) == u"accept";
    const bool reopens = operands.size() == 3 && operands.at(1) == u"reopen";
    if (operands.size() != 1 && !accepts && !reopens)
        return wrongUsage(
            Message::tr("expected a CLUSTER, alone or with accept or reopen and an ID"),
            problemsCommand);
    if (accepts && !call.reason)
        return wrongUsage(Message::tr("accept requires --reason"), problemsCommand);
    const std::variant<ClusterProfile, int> profile
        = loadProfileOrExitCode(operands.first(), problemsCommand);
    if (const int *wrong = std::get_if<int>(&profile))
        return *wrong;
    call.profile = std::get<ClusterProfile>(profile);
    call.cluster = operands.first();
    call.id = operands.value(2);
    if (reopens)
        return reopenProblem(call);
    return withProblems(call,
                        std::bind_front(accepts ? acceptProblem : listProblems, std::cref(call)));
}
} // namespace

Subcommand problemsSubcommand()
{
    return {.name = "problems",
            .run = runProblems,
            .summary = QT_TRANSLATE_NOOP("Core", "list problems, and accept or reopen them"),
            .manual = "binomectl-problems",
            .forms
            = {{"CLUSTER",
                QT_TRANSLATE_NOOP("Core",
                                  "Poll the cluster once and list every problem, worst first. Exit "
                                  "status 1 means that one needs attention."),
                QList<Option>{jsonOption}},
               {"CLUSTER accept ID --reason TEXT",
                QT_TRANSLATE_NOOP("Core", "Stop the alerts for a problem until it gets worse.")},
               {"CLUSTER reopen ID", QT_TRANSLATE_NOOP("Core", "End an acceptance."),
                QList<Option>{jsonOption}}},
            .options = {reasonOption, forOption, jsonOption},
            .example = "problems production accept ID --reason \"disk ordered\" --for 7d"};
}
} // namespace Ctl
