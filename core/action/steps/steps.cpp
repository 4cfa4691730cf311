// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/steps/steps.h"

#include "core/model/facts/firstof.h"
#include "core/model/health/raised.h"

#include <algorithm>
#include <memory>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
// The interval between polls. It grows during a long wait, such as a boot.
std::chrono::milliseconds pollIntervalAfter(std::chrono::milliseconds waited)
{
    return std::clamp(waited / 8, 500ms, 2000ms);
}

// An init script prints a heading first, and the reason for a failure just before this marker.
constexpr const char *failed = "[FAILED]";

QString failureReasonIn(const QString &words)
{
    const qsizetype mark = words.lastIndexOf(QLatin1String(failed));
    return mark < 0 ? words.section(u'\n', 0, 0)
                    : words.first(mark).trimmed().section(u'\n', -1).trimmed();
}

// A long command would push the reason out of view. The step and the audit log show it in full.
Message failureMessage(const NodeName &on, const Command &command, int exitCode,
                       const QString &reason)
{
    if (reason.isEmpty())
        return Message::tr("The command failed on %1 with exit status %2",
                           {on.text(), qint64(exitCode)});
    constexpr qsizetype longestQuotedCommand = 120;
    const QString preview = previewOf(command);
    if (preview.size() > longestQuotedCommand || preview.contains(u'\n'))
        return Message::tr("The command failed on %1: %2", {on.text(), reason});
    return Message::tr("“%1” failed on %2: %3", {preview, on.text(), reason});
}

Error failedCommandError(const NodeName &on, const Command &command, const CommandOutput &output)
{
    const bool scripted = output.out.contains(failed);
    const QString errorText
        = QString::fromUtf8(output.err.isEmpty() || scripted ? output.out : output.err).trimmed();
    const bool heldOpen = errorText.contains(QStringLiteral("held open"));
    const Message what = heldOpen
        ? Message::tr("The device is in use on %1 by a guest, an active volume or an LVM command",
                      {on.text()})
        : failureMessage(on, command, output.exitCode, failureReasonIn(errorText));
    return {ErrorKind::CommandFailed, what, errorText};
}
} // namespace

ActionPlan planFor(const Verb &verb, const ClusterSnapshot &snapshot, Message title)
{
    ActionPlan plan;
    plan.title = std::move(title);
    plan.verb = verb;
    plan.job.kind = verb.onBattery ? JobKind::PowerFailure : entryOf(verb.kind).traits.job;
    plan.madeFromRevision = snapshot.revision;
    plan.confirmation = {ConfirmationKind::OneClick, {}, false};
    return plan;
}

ActionPlan withCompletion(ActionPlan plan,
                          const std::function<ActionPlan(const ActionPlan &)> &amend)
{
    if (plan.query)
        plan.query->complete
            = [complete = plan.query->complete, amend](const Expected<CommandOutput> &output) {
                  return amend(complete(output));
              };
    return plan;
}

void addFinding(ActionPlan &plan, Finding finding)
{
    if (!raiseFinding(finding))
        return;
    const auto worse = [](const Finding &a, const Finding &b) { return a.severity > b.severity; };
    const auto place = std::upper_bound(plan.findings.begin(), plan.findings.end(), finding, worse);
    plan.findings.insert(place, std::move(finding));
}

void addFinding(ActionPlan &plan, Severity severity, const char *id, Message text, const char *rule,
                const QList<EvidenceRef> &evidence)
{
    addFinding(plan,
               {.id = QString::fromLatin1(id),
                .severity = severity,
                .text = std::move(text),
                .evidence = evidence,
                .source = QString::fromLatin1(rule)});
}

void block(ActionPlan &plan, const char *id, Message text, const char *rule,
           const QList<EvidenceRef> &evidence)
{
    addFinding(plan, Severity::Blocker, id, std::move(text), rule, evidence);
}

void warn(ActionPlan &plan, const char *id, Message text, const char *rule,
          const QList<EvidenceRef> &evidence)
{
    addFinding(plan, Severity::Warning, id, std::move(text), rule, evidence);
}

void note(ActionPlan &plan, const char *id, Message text, const char *rule,
          const QList<EvidenceRef> &evidence)
{
    addFinding(plan, Severity::Note, id, std::move(text), rule, evidence);
}

QString joinedIds(const QList<int> &ids)
{
    return listOf(ids, [](int id) { return QString::number(id); });
}

QString previewOf(const Command &command)
{
    return QString::fromUtf8(shownLine(command));
}

tl::unexpected<Error> conditionNotMetError(Message what)
{
    return failure(ErrorKind::Stale, std::move(what));
}

tl::unexpected<Error> undeterminedError(Message what)
{
    return failure(ErrorKind::Unreachable, std::move(what));
}

tl::unexpected<Error> refused(Message what, const QString &detail)
{
    return failure(ErrorKind::Refused, std::move(what), detail);
}

Condition conditionFrom(std::function<bool(const ClusterSnapshot &)> holdsIn, Message otherwise)
{
    return [holdsIn = std::move(holdsIn),
            otherwise = std::move(otherwise)](const ClusterSnapshot &now) {
        return holdsIn(now) ? Expected<void>() : conditionNotMetError(otherwise);
    };
}

Condition both(Condition first, Condition second)
{
    return [first = std::move(first), second = std::move(second)](const ClusterSnapshot &now) {
        const Expected<void> seen = first(now);
        return seen ? second(now) : seen;
    };
}

Expected<void> awaitCondition(Shell &shell, const Condition &condition)
{
    const auto begun = shell.clock().elapsed();
    Message waitsFor;
    for (;;) {
        const SnapshotPtr now = shell.freshSnapshot();
        const Expected<void> seen = condition(*now);
        // Report each message only once, because it is logged.
        if (!seen && !(seen.error().what == waitsFor))
            shell.reportProgress({waitsFor = seen.error().what, {}});
        if (seen || !shell.sleepFor(pollIntervalAfter(shell.clock().elapsed() - begun)))
            return seen;
    }
}

Expected<void> confirmCondition(Shell &shell, const Condition &condition)
{
    const auto begun = shell.clock().elapsed();
    for (;;) {
        const Expected<void> seen = condition(*shell.freshSnapshot());
        if (seen || seen.error().kind != ErrorKind::Unreachable
            || !shell.sleepFor(pollIntervalAfter(shell.clock().elapsed() - begun)))
            return seen;
    }
}

Expected<CommandOutput> checkExitStatus(const NodeName &on, const Command &command,
                                        Expected<CommandOutput> output)
{
    if (output && output->exitCode != 0)
        return tl::unexpected(failedCommandError(on, command, *output));
    return output;
}

Expected<CommandOutput> runChecked(Shell &shell, const NodeName &on, const Command &command)
{
    return checkExitStatus(on, command, shell.run(on, command));
}

Expected<void> runExpectingSuccess(Shell &shell, const NodeName &on, const Command &command)
{
    return runChecked(shell, on, command).map([](const CommandOutput &) {});
}

Command shellCommand(const char *script, const QStringList &arguments, const QByteArray &input)
{
    Command command = scriptCommand(QString::fromUtf8(script), arguments);
    command.input = input;
    return command;
}

namespace
{
Expected<void> noVerification(Shell &)
{
    return {};
}
} // namespace

Step commandStep(StepInfo info, const NodeName &on, const Command &command, Condition condition)
{
    info.preview = previewOf(command);
    info.effect.node = on;
    Step step{std::move(info),
              [=](Shell &shell) { return runExpectingSuccess(shell, on, command); },
              noVerification};
    if (condition)
        step.verify = [condition = std::move(condition)](Shell &shell) {
            return awaitCondition(shell, condition);
        };
    return step;
}

void append(std::vector<Step> &steps, std::vector<Step> more)
{
    std::ranges::move(more, std::back_inserter(steps));
}

Step readOnlyStep(StepInfo info, std::function<Expected<void>(Shell &)> readOnlyCheck)
{
    info.effect.kind = EffectKind::Check;
    // The engine would verify a step whose reply was lost, but this step has nothing to verify.
    return requireReply({std::move(info), std::move(readOnlyCheck), noVerification});
}

Step watchStep(StepInfo info, std::function<Expected<void>(Shell &)> observe)
{
    info.effect.kind = EffectKind::Wait;
    return {std::move(info), noVerification, std::move(observe)};
}

Step withEffect(StepEffect effect, Step step)
{
    step.info.effect = std::move(effect);
    return step;
}

Step onlyIf(Condition condition, Step step)
{
    step.execute = [condition = std::move(condition), send = step.execute](Shell &shell) {
        const Expected<void> seen = confirmCondition(shell, condition);
        return seen ? send(shell) : seen;
    };
    return step;
}

Step requireReply(Step step)
{
    const auto lost = std::make_shared<bool>(false);
    step.execute = [lost, send = step.execute](Shell &shell) {
        const Expected<void> sent = send(shell);
        *lost = !sent;
        return sent;
    };
    step.verify = [lost, observe = step.verify](Shell &shell) -> Expected<void> {
        if (*lost)
            return conditionNotMetError(
                Message::tr("the result cannot be confirmed, because the cluster was "
                            "already in the expected state"));
        return observe(shell);
    };
    return step;
}

void addFindingsOnce(ActionPlan &plan, const QList<Finding> &findings)
{
    for (const Finding &finding : findings) {
        if (!firstWith(plan.findings, &Finding::text, finding.text))
            addFinding(plan, finding);
    }
}

void requireAdministratorForOnlyCopy(ActionPlan &plan)
{
    if (std::ranges::any_of(plan.findings, [](const Finding &finding) {
            return finding.severity == Severity::Error
                && finding.id.startsWith(QStringLiteral("copy."));
        }))
        plan.needs = UserRole::Administrator;
}
} // namespace Core
