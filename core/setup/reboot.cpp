// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/reboot.h"

#include "core/action/safety/verbcommand.h"
#include "core/model/facts/firstof.h"
#include "core/setup/setupsteps.h"
#include "core/setup/stages.h"
#include "core/setup/surveyscript.h"

#include <QDeadlineTimer>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// Links, votes and services return some time after the node has rejoined.
constexpr auto recheckPatience = 3min;
constexpr auto recheckPause = 5s;

SetupState repeatSurvey(Shell &shell, const SetupSpec &spec)
{
    SetupState state{spec};
    for (const NodeName &machine : spec.machines()) {
        Command survey = surveyCommand(spec, machine, SurveyOutput::Masked);
        survey.shownAs = binomectlLine(u"setup"_s, {u"check"_s});
        const Expected<CommandOutput> output = shell.run(machine, survey).map(unmaskedSurvey);
        state.add(machine, output, QDateTime::currentDateTimeUtc());
    }
    return state;
}

struct LapsedStage {
    Message title;
    Message reason;
    bool isWaiting = false; // e.g. for a resync
};

std::optional<LapsedStage> firstRegressedStage(const QList<const Stage *> &stages,
                                               const SetupState &state)
{
    for (const Stage *stage : stages) {
        const StageReport report = checkStage(*stage, state);
        if (report.state == StageState::Done)
            continue;
        const Finding *blocker = firstWith(report.findings, &Finding::severity, Severity::Blocker);
        return LapsedStage{.title = stage->title,
                           .reason = blocker ? blocker->text : report.summary,
                           .isWaiting = report.state == StageState::Waiting};
    }
    return std::nullopt;
}
} // namespace

QString binomectlLine(const QString &verb, const QStringList &args)
{
    return previewOf(commandLine(QStringList{u"binomectl"_s, verb, u"CLUSTER"_s} + args));
}

SafeState nodeBootedSafeState(const SetupSpec &spec, const NodeName &node)
{
    if (spec.node(node).bmcHost.isEmpty())
        return {Message::tr("%1 has booted and rejoined; if it is off, power it on by hand",
                            {node.text()}),
                binomectlLine(u"setup"_s, {u"check"_s})};
    return nodeRejoinedSafeState({.kind = VerbKind::PowerOn, .node = node});
}

SafeState nodeRejoinedSafeState(const Verb &verb)
{
    SafeState state = nodeRejoinedSafeState(verb.node, commandFor(verb, {}));
    state.verb = verb;
    return state;
}

SafeState nodeRejoinedSafeState(const NodeName &node, const QString &command)
{
    return {Message::tr("%1 is running and has rejoined the cluster", {node.text()}), command};
}

Step recheckStagesStep(const SetupState &before, const NodeName &rebooted)
{
    QList<const Stage *> done;
    for (const Stage &stage : platformOf(before).stages) {
        if (!stage.isRepair && checkStage(stage, before).state == StageState::Done)
            done << &stage;
    }
    const auto recheck = [spec = before.spec, done, rebooted](Shell &shell) -> Expected<void> {
        QDeadlineTimer patience(recheckPatience);
        for (;;) {
            // A slow survey can outlast the limit, and report a state from before it.
            const bool isLastSurvey = patience.hasExpired();
            const std::optional<LapsedStage> lapsed
                = firstRegressedStage(done, repeatSurvey(shell, spec));
            if (!lapsed)
                return {};
            shell.reportProgress(
                {Message::tr("%1: %2", {MessageList{lapsed->title}, MessageList{lapsed->reason}}),
                 {}});
            if (lapsed->isWaiting)
                patience.setRemainingTime(recheckPatience);
            if ((isLastSurvey && !lapsed->isWaiting) || !shell.sleepFor(recheckPause))
                return conditionNotMetError(Message::tr(
                    "The stage “%1” no longer passes after the reboot of %2: %3",
                    {MessageList{lapsed->title}, rebooted.text(), MessageList{lapsed->reason}}));
        }
    };
    const QString check = binomectlLine(u"setup"_s, {u"check"_s});
    return watchStep(
        {.title = Message::tr("Check the earlier stages again"),
         .copies = CopyEffects::none(),
         .preview = check,
         .timeout = 30min,
         .mayStopWatching = true,
         .safeState
         = {Message::tr("every stage that this check reports has been repaired"), check}},
        recheck);
}
} // namespace Core
