// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/lint.h"

#include "core/base/terminal.h"
#include "core/clusterconf/corosyncfacts.h"
#include "core/clusterconf/lint.h"
#include "core/clusterconf/reader.h"
#include "core/clusterconf/redactedconf.h"
#include "core/clusterconf/secretrestore.h"
#include "core/ctl/commandline.h"
#include "core/ctl/console.h"
#include "core/ctl/inputfile.h"
#include "core/ctl/output/jsonwriter.h"

#include <algorithm>

namespace Ctl
{
namespace
{
using namespace Core;

constexpr Option againstOption{
    .name = "--against",
    .value = "FILE",
    .help = QT_TRANSLATE_NOOP("Core",
                              "Compare with the active file: require a higher "
                              "version, and say when each change takes effect."),
    .kind = OptionKind::Repeatable,
    .acceptsEmptyFileName = true};
constexpr Option corosyncOption{
    "--corosync", "VERSION",
    QT_TRANSLATE_NOOP("Core", "Check for this corosync release, such as 2.4."),
    OptionKind::Repeatable};
constexpr Option stackOption{"--stack", "pacemaker|pve",
                             QT_TRANSLATE_NOOP("Core", "Add the checks for this cluster type."),
                             OptionKind::Repeatable};

struct LintRequest {
    QString file;
    QString running;
    bool json = false;
    LintContext context;
};

// Returns the exit code if the arguments are wrong.
std::optional<int> readLintRequest(const CommandLine &line, LintRequest &request)
{
    if (const std::optional<QString> release = line.value(corosyncOption)) {
        request.context.corosyncRelease = corosyncReleaseNamed(*release);
        if (!request.context.corosyncRelease)
            return wrongUsage(Message::tr("--corosync takes a version such as 2.4 or 3.1"), "lint");
    }
    if (const std::optional<QString> stack = line.value(stackOption)) {
        request.context.byPacemaker = *stack == u"pacemaker";
        request.context.byProxmoxVe = *stack == u"pve";
        if (!request.context.byPacemaker && !request.context.byProxmoxVe)
            return wrongUsage(Message::tr("--stack takes pacemaker or pve"), "lint");
    }
    if (line.operands().size() > 1)
        return wrongUsage(Message::tr("expected one FILE, got %1", {line.operands().at(1)}),
                          "lint");
    request.file = line.operands().value(0);
    request.running = line.value(againstOption).value_or(QString());
    request.json = line.has(jsonOption);
    if (request.file.isEmpty())
        return wrongUsage(Message::tr("missing FILE"), "lint");
    return std::nullopt;
}

// A finding that blocks an activation is an error for scripts.
const char *severityKeyword(const Finding &finding)
{
    return word(finding.severity == Severity::Blocker ? Severity::Error : finding.severity);
}

void writeLintFinding(JsonWriter &json, const Finding &finding)
{
    const TextSpan span = finding.span.value_or(TextSpan{1, 1, 1});
    json.object({{"id", finding.id},
                 {"severity", severityKeyword(finding)},
                 {"blocks", finding.severity == Severity::Blocker},
                 {"line", span.line},
                 {"column", span.column},
                 {"length", span.length},
                 {"message", rendered(finding.text)},
                 {"reason", orNull(rendered(finding.reason))},
                 {"source", orNull(finding.source)},
                 {"fix", orNull(finding.fix ? rendered(finding.fix->title) : QString())}});
}

void writeTiming(JsonWriter &json, const QuorumTiming &timing)
{
    json.object({{"tokenMs", timing.token},
                 {"intervalSeconds", qint64(timing.interval.count() / 1'000)},
                 {"tko", timing.tko},
                 {"masterWait", timing.masterWait},
                 {"upgradeWait", timing.upgradeWait},
                 {"deadMs", timing.evictionTime()},
                 {"electedMs", timing.electionTime()},
                 {"settledMs", timing.settled()},
                 {"leastTokenMs", timing.minimumAdvisedToken()},
                 {"carefulTokenMs", timing.conservativeToken()}});
}

// `xml`: false if there is no schema to validate against.
QByteArray document(const LintResult &result, bool xml)
{
    JsonWriter json;
    json.object({{"format", "lint"},
                 {"wellFormed", result.wellFormed},
                 {"schemaValid", xml ? std::optional(result.schemaValid) : std::nullopt},
                 {"findings", listOf(result.findings, writeLintFinding)},
                 {"quorumTiming", orNull(result.timing, writeTiming)}});
    return json.document();
}

qsizetype countFindingsInRange(const LintResult &result, Severity from, Severity to)
{
    return std::count_if(result.findings.begin(), result.findings.end(),
                         [&](const Finding &f) { return f.severity >= from && f.severity <= to; });
}

void printLintText(const QString &file, const LintResult &result)
{
    for (const Finding &finding : result.findings) {
        const TextSpan span = finding.span.value_or(TextSpan{1, 1, 1});
        printToStdout(QStringLiteral("%1:%2:%3: %4 %5: ")
                          .arg(shownName(file))
                          .arg(span.line)
                          .arg(span.column)
                          .arg(rendered(message(severityKeyword(finding))), finding.id)
                      + rendered(finding.text) + u'\n');
        if (!finding.reason.isEmpty())
            printToStdout(QStringLiteral("    ") + rendered(finding.reason) + QStringLiteral(" [")
                          + finding.source + QStringLiteral("]\n"));
    }
    const auto counted = [&](const char *what, Severity from, Severity to) {
        return rendered(message(what, {}, int(countFindingsInRange(result, from, to))));
    };
    printToStdout(
        counted(QT_TRANSLATE_N_NOOP("Core", "%n error(s)"), Severity::Error, Severity::Blocker)
        + QStringLiteral(", ")
        + counted(QT_TRANSLATE_N_NOOP("Core", "%n warning(s)"), Severity::Warning,
                  Severity::Warning)
        + QStringLiteral(", ")
        + counted(QT_TRANSLATE_N_NOOP("Core", "%n note(s)"), Severity::Note, Severity::Note)
        + u'\n');
}

// Explains the error for a text that resembles neither cluster.conf nor corosync.conf, such as a
// DRBD resource.
void explainUnrecognizedFile(Finding &finding)
{
    finding.text = Message::tr("this is neither a cluster.conf (XML) nor a corosync.conf");
    finding.reason = Message::tr("to check a DRBD file, run “binomectl parse drbd-conf FILE”");
    finding.source = QStringLiteral("binomectl-lint(1)");
}

int lintFile(const LintRequest &request, const QByteArray &input, const LintContext &context)
{
    const bool xml = !looksLikeCorosync(input);
    LintResult result = xml ? lint(input, context) : lintCorosync(input, context);
    if (xml && !result.wellFormed && !input.contains('<'))
        explainUnrecognizedFile(result.findings.first());
    if (request.json) {
        const QByteArray text = document(result, xml);
        Core::writeToTerminal(stdout, text);
    } else {
        printLintText(request.file, result);
    }
    return countFindingsInRange(result, Severity::Error, Severity::Blocker) > 0 ? NotWell : Done;
}

int runLint(const CommandLine &line)
{
    LintRequest request;
    if (const std::optional<int> wrong = readLintRequest(line, request))
        return *wrong;
    const Expected<QByteArray> input = readInput(request.file);
    if (!input)
        return reportInputError(request.file, input.error(), "lint");
    if (request.running.isEmpty())
        return lintFile(request, *input, request.context);
    LintContext context = request.context;
    Expected<QByteArray> bytes = readInput(request.running);
    // A mask, as `conf show` prints it, is not a change of the password.
    if (bytes)
        bytes = maskedSecretsOf(*input).isEmpty() ? restoreSecrets(*bytes, {*input}).text
                                                  : redactedConf(*bytes).text;
    if (bytes && looksLikeCorosync(*bytes)) {
        context.runningCorosync = *bytes;
        if (const auto version = corosyncVersion(CorosyncText(QString::fromUtf8(*bytes))))
            context.knownVersions << *version;
        return lintFile(request, *input, context);
    }
    const Expected<Document> running = bytes.and_then(Document::fromBytes);
    if (!running)
        return reportInputError(request.running, running.error(), "lint");
    context.running = &*running;
    if (const std::optional<quint32> version = clusterConfigOf(*running).version)
        context.knownVersions << *version;
    return lintFile(request, *input, context);
}
} // namespace

Subcommand lintSubcommand()
{
    return {.name = "lint",
            .run = runLint,
            .summary = QT_TRANSLATE_NOOP("Core", "check a cluster.conf or corosync.conf offline"),
            .manual = "binomectl-lint",
            .forms = {{"FILE",
                       QT_TRANSLATE_NOOP("Core",
                                         "Report each problem with its location and cause. Exit "
                                         "status 1 means that an error was found.")}},
            .options = {againstOption, corosyncOption, stackOption, jsonOption},
            .example = "lint corosync.conf.new --against corosync.conf",
            .acceptsDash = true};
}
} // namespace Ctl
