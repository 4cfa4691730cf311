// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/actiontext.h"

#include "core/action/engine/approval.h"
#include "core/model/prediction/drill.h"
#include "core/plan/jobstages.h"
#include "gui/base/words.h"
#include "gui/inspector/evidence.h"
#include "gui/inspector/inspectorfacts.h"

#include <QCoreApplication>
#include <QTextDocument>

#include <algorithm>
#include <numeric>
#include <utility>

namespace Gui::ActionText
{
namespace
{
struct Text {
    Q_DECLARE_TR_FUNCTIONS(Gui::ActionText)
};

constexpr qsizetype stepsListed = 3;

QString missingInput(const Core::ActionPlan &plan, const Core::Approval &approval)
{
    const Core::Confirmation confirmation = Core::requiredConfirmation(plan);
    if (confirmation.kind == Core::ConfirmationKind::TypeName
        && approval.typed != confirmation.expected)
        return approval.typed.isEmpty()
            ? Text::tr("Type “%1” first.").arg(confirmation.expected)
            : Text::tr("The text does not match “%1”.").arg(confirmation.expected);
    if (confirmation.reason && approval.reason.trimmed().isEmpty())
        return Text::tr("This action overrides a blocker. Enter a reason.");
    return {};
}

bool hasStep(const Core::ActionPlan &plan, int step)
{
    return step >= 0 && step < int(plan.steps.size());
}

QString stepName(const Core::Outcome &outcome, const Core::ActionPlan &plan)
{
    if (!hasStep(plan, outcome.step))
        return {};
    return Text::tr("step %1, %2")
        .arg(outcome.step + 1)
        .arg(Core::rendered(plan.steps[size_t(outcome.step)].info.title));
}

// Names the completed steps whose effect remains, such as an uploaded file.
QString remainingChanges(const Core::Outcome &outcome, const Core::ActionPlan &plan)
{
    QList<int> completed;
    for (int step = 0; step < outcome.step && hasStep(plan, step); ++step) {
        if (changesCluster(plan.steps[size_t(step)].info.effect))
            completed << step;
    }
    return completed.isEmpty()
        ? QString()
        : Text::tr("Completed steps (not rolled back): %1").arg(stepList(plan, completed));
}

QString summary(const Core::ActionPlan &plan)
{
    QStringList lines;
    if (plan.verb && !plan.blocked())
        lines << Core::rendered(plan.impact().text);
    if (!plan.touches.isEmpty())
        lines << Text::tr("Machines: %1").arg(Words::machines(plan.touches));
    return lines.join(u'\n');
}

QString errorReason(const Core::Outcome &outcome)
{
    return outcome.error ? Core::rendered(outcome.error->what) : QString();
}

// Error messages come with or without a full stop.
QString sentence(QString text)
{
    const bool open = !text.isEmpty() && !QStringLiteral(".!?…").contains(text.back());
    return open ? text + u'.' : text;
}

QString joinSentences(const QStringList &all)
{
    QStringList kept;
    for (const QString &part : all) {
        if (!part.isEmpty())
            kept << sentence(part);
    }
    return kept.join(u' ');
}
} // namespace

QStringList findingLines(const Core::Finding &finding, const ClusterSource *source)
{
    QStringList lines{QStringLiteral("* [%1] %2")
                          .arg(ActionText::word(finding.severity), Core::rendered(finding.text))};
    for (const Core::EvidenceRef &ref : finding.evidence) {
        if (!source || ref.machine.isEmpty())
            continue;
        lines << QStringLiteral("  ") + sourceLine(ref, *source);
        for (const QString &line : quotedLines(ref, *source).split(u'\n', Qt::SkipEmptyParts))
            lines << QStringLiteral("  | ") + line;
    }
    return lines;
}

QString numberedStepTitle(int step, const Core::Message &title)
{
    return QStringLiteral("%1. %2").arg(step + 1).arg(Core::rendered(title));
}

QStringList stepLines(int step, const Core::Message &title, const QString &preview, bool noReturn)
{
    QStringList lines;
    if (noReturn)
        lines << QStringLiteral("--- %1 ---").arg(pointOfNoReturnText());
    lines << numberedStepTitle(step, title);
    for (const QString &line : preview.split(u'\n', Qt::SkipEmptyParts))
        lines << QStringLiteral("     ") + line;
    return lines;
}

Tone tone(Core::Severity severity)
{
    switch (severity) {
    case Core::Severity::Note:
        return Tone::Neutral;
    case Core::Severity::Warning:
        return Tone::Warning;
    case Core::Severity::Error:
    case Core::Severity::Blocker:
        return Tone::Bad;
    }
    return Tone::Unknown;
}

QList<int> indexesBySeverity(const QList<Core::Finding> &findings)
{
    QList<int> order(findings.size());
    std::iota(order.begin(), order.end(), 0);
    std::stable_sort(order.begin(), order.end(),
                     [&](int a, int b) { return findings[a].severity > findings[b].severity; });
    return order;
}

int pointOfNoReturn(const Core::ActionPlan &plan)
{
    const auto it = std::find_if(plan.steps.cbegin(), plan.steps.cend(),
                                 [](const Core::Step &s) { return s.info.pointOfNoReturn; });
    return it == plan.steps.cend() ? -1 : int(it - plan.steps.cbegin());
}

QString stepList(const Core::ActionPlan &plan, const QList<int> &steps)
{
    QStringList titles;
    for (const int step : steps.mid(0, stepsListed))
        titles << numberedStepTitle(step, plan.steps[size_t(step)].info.title);
    const QString list = titles.join(Text::tr("; "));
    return steps.size() > stepsListed ? list + u'…' : list;
}

QString positionText(const Core::ActionPlan &plan, int step)
{
    if (!Core::isStagedJob(plan))
        return Text::tr("Step %1 of %2").arg(std::max(step, 0) + 1).arg(plan.steps.size());
    const QList<Core::JobStage> stages = Core::stagesOf(plan);
    return Text::tr("Stage %1 of %2")
        .arg(Core::stageOfStep(stages, step) + 1)
        .arg(stages.size() + plan.laterStages.size());
}

QString plainToolTip(const QString &text)
{
    return Qt::mightBeRichText(text) ? Qt::convertFromPlainText(text, Qt::WhiteSpaceNormal) : text;
}

QString pointOfNoReturnText()
{
    return Text::tr("Point of no return");
}

QString asText(const Core::ActionPlan &plan, const ClusterSource *source)
{
    QStringList lines{Core::rendered(plan.title), summary(plan), QString()};
    for (const int i : indexesBySeverity(plan.findings))
        lines << findingLines(plan.findings[i], source);
    for (const Core::PlanTable &table : plan.tables) {
        lines << QString() << Core::rendered(table.title);
        for (const QList<Core::Message> &row :
             QList<QList<Core::Message>>{table.columns} + table.rows) {
            QStringList cells;
            for (const Core::Message &cell : row)
                cells << Core::rendered(cell);
            lines << cells.join(u'\t');
        }
    }
    lines << QString();
    const int noReturn = plan.pointOfNoReturnStep();
    for (int i = 0; i < int(plan.steps.size()); ++i) {
        const Core::StepInfo &info = plan.steps[size_t(i)].info;
        lines << stepLines(i, info.title, info.preview, i == noReturn);
    }
    return lines.join(u'\n');
}

QString asText(const ActionRecord &record, const ClusterSource *source)
{
    QStringList lines;
    const QString times = record.endedAt().isValid()
        ? Text::tr("%1 to %2").arg(Words::moment(record.beganAt()), Words::clock(record.endedAt()))
        : Text::tr("since %1").arg(Words::moment(record.beganAt()));
    if (record.outcome())
        lines << headline(*record.outcome(), record.plan())
              << explanation(*record.outcome(), record.plan(), record.notes());
    lines << Words::joined({record.cluster(), times}) << QString() << asText(record.plan(), source)
          << QString();
    for (const Core::Finding &note : record.notes())
        lines << findingLines(note, source);
    int step = -1;
    for (const OutputLine &line : record.output()) {
        if (line.step != std::exchange(step, line.step) && line.step >= 0)
            lines << QStringLiteral("# ")
                    + numberedStepTitle(line.step,
                                        record.plan().steps[size_t(line.step)].info.title);
        lines << line.text;
    }
    return lines.join(u'\n');
}

QString disabledReason(const Core::ActionPlan &plan, const Core::Approval &approval)
{
    if (plan.blocked()) {
        const Core::Finding &worst = plan.findings[indexesBySeverity(plan.findings).first()];
        return Text::tr("Blocked: %1").arg(Core::rendered(worst.text));
    }
    if (plan.steps.empty())
        return Text::tr("There is nothing to do.");
    return missingInput(plan, approval);
}

QString word(Core::Severity severity)
{
    return Core::rendered(Core::message(Core::word(severity)));
}

StatusLabel outcomeStatus(StepState state)
{
    switch (state) {
    case StepState::Waiting:
        return {Text::tr("waiting"), Tone::Neutral};
    case StepState::Running:
        return {Text::tr("running"), Tone::Neutral};
    case StepState::Done:
        return {Text::tr("done"), Tone::Ok};
    case StepState::Failed:
        return {Text::tr("failed"), Tone::Bad};
    case StepState::NotConfirmed:
        return {Text::tr("not confirmed"), Tone::Warning};
    case StepState::Stopped:
        return {Text::tr("stopped"), Tone::Unknown};
    case StepState::Skipped:
        return {Text::tr("skipped"), Tone::Neutral};
    }
    return {};
}

QString duration(StepState state, std::chrono::milliseconds elapsed, std::chrono::seconds limit)
{
    if (state == StepState::Waiting || state == StepState::Skipped)
        return {};
    if (state != StepState::Running)
        return Core::durationText(elapsed);
    return Text::tr("%1 (timeout %2)") // whole seconds, because it is refreshed once a second
        .arg(Text::tr("%1 s").arg(elapsed.count() / 1000), Core::durationText(limit));
}

StatusLabel outcomeStatus(const Core::Outcome &outcome)
{
    const bool asPredicted = Core::isAsPredicted(outcome.result).value_or(true);
    switch (outcome.kind) {
    case Core::OutcomeKind::Done:
        return {Text::tr("done"), asPredicted ? Tone::Ok : Tone::Warning};
    case Core::OutcomeKind::NotConfirmed:
        return {Text::tr("not confirmed"), Tone::Warning};
    case Core::OutcomeKind::Failed:
        return {Text::tr("failed"), Tone::Bad};
    case Core::OutcomeKind::Cancelled:
        return {Text::tr("cancelled"), Tone::Neutral};
    case Core::OutcomeKind::Refused:
        return {Text::tr("refused"), Tone::Warning};
    case Core::OutcomeKind::Unknown:
        return {Text::tr("result unknown"), Tone::Unknown};
    }
    return {};
}

QString headline(const Core::Outcome &outcome, const Core::ActionPlan &plan)
{
    const QString step = stepName(outcome, plan);
    switch (outcome.kind) {
    case Core::OutcomeKind::Done:
        return outcome.result.isEmpty() ? Text::tr("Done and verified")
                                        : Text::tr("Done — %1").arg(Core::rendered(outcome.result));
    case Core::OutcomeKind::NotConfirmed:
        return step.isEmpty() ? Text::tr("Not confirmed") : Text::tr("Not confirmed: %1").arg(step);
    case Core::OutcomeKind::Failed:
        return step.isEmpty() ? Text::tr("Failed") : Text::tr("Failed: %1").arg(step);
    case Core::OutcomeKind::Cancelled:
        return step.isEmpty() ? Text::tr("Cancelled") : Text::tr("Cancelled at %1").arg(step);
    case Core::OutcomeKind::Refused:
        return Text::tr("Refused: nothing was sent");
    case Core::OutcomeKind::Unknown:
        return Text::tr("Result unknown");
    }
    return {};
}

QString explanation(const Core::Outcome &outcome, const Core::ActionPlan &plan,
                    const QList<Core::Finding> &notes)
{
    const QString where = Words::machines(plan.touches);
    QString notRestored; // a fault that a drill injected and could not repair
    QStringList leftovers;
    for (const Core::Finding &note : notes) {
        if (note.id == u"action.wayback")
            notRestored = Core::rendered(note.text);
        else if (note.id == u"action.leftover")
            leftovers << Core::rendered(note.text);
    }
    switch (outcome.kind) {
    case Core::OutcomeKind::Done:
        return Text::tr("The cluster was checked after the last step.");
    case Core::OutcomeKind::NotConfirmed:
        return joinSentences({errorReason(outcome), notRestored, joinSentences(leftovers),
                              Text::tr("The commands were sent and will not be retried"),
                              Text::tr("Check the output and %1 before you try again").arg(where)});
    case Core::OutcomeKind::Failed:
    case Core::OutcomeKind::Cancelled:
        return joinSentences({errorReason(outcome), notRestored, remainingChanges(outcome, plan),
                              joinSentences(leftovers)});
    case Core::OutcomeKind::Refused:
        return joinSentences({errorReason(outcome)});
    case Core::OutcomeKind::Unknown:
        return joinSentences({errorReason(outcome), notRestored,
                              Text::tr("The last command may have run. Check %1").arg(where)});
    }
    return {};
}
} // namespace Gui::ActionText
