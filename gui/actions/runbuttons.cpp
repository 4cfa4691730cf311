// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/runbuttons.h"

#include "core/model/health/jobs.h"
#include "core/plan/jobstages.h"
#include "gui/actions/actiontext.h"
#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"

#include <QPushButton>

namespace Gui
{
namespace
{
bool isPastNoReturn(const Core::ActionPlan &plan, int step)
{
    const int noReturn = ActionText::pointOfNoReturn(plan);
    return noReturn >= 0 && step >= noReturn;
}

// After the point of no return, the engine continues until the next skippable step, and still runs
// the recovery steps.
QList<int> skippedByCancel(const Core::ActionPlan &plan, int current)
{
    const bool stopsAtOnce = plan.isMonitoringStep(current) || !isPastNoReturn(plan, current);
    QList<int> skipped;
    for (int step = current + 1; step < int(plan.steps.size()); ++step) {
        const Core::StepInfo &info = plan.steps[size_t(step)].info;
        if (stopsAtOnce || info.isSkippable || (!skipped.isEmpty() && !info.isRecoveryStep))
            skipped << step;
    }
    return skipped;
}

QString whatRemainsText(const Core::ActionPlan &plan, int current, int firstSkipped)
{
    const Core::StopPoint stop = firstSkipped == current + 1 ? Core::StopPoint{current}
                                                             : Core::StopPoint{firstSkipped, false};
    QStringList lines{
        Core::rendered(Core::stillToDoText(Core::remainingStagesAt(plan, stop.step)))};
    for (const Core::Message &leftover : Core::temporaryChangesAt(plan, stop))
        lines << Core::rendered(leftover);
    return RunButtons::tr("If you stop now, the job is not finished. %1.").arg(lines.join(u". "));
}
} // namespace

RunButtons::RunButtons()
{
    const auto button = [this](const char *name, auto onClicked) {
        auto *pushButton = new QPushButton;
        pushButton->setObjectName(QString::fromLatin1(name));
        connect(pushButton, &QPushButton::clicked, this, [this, onClicked] {
            if (m_record)
                (m_record->*onClicked)();
        });
        return pushButton;
    };
    m_recall
        = withText(button("recall", &ActionRecord::recall), [] { return tr("Cancel migration"); });
    m_stop = button("stop", &ActionRecord::cancel);
    setLayout(hbox({m_recall, m_stop, space}));
}

QString RunButtons::follow(ActionRecord *record)
{
    m_record = record && record->running() ? record : nullptr;
    setVisible(m_record);
    if (!m_record) {
        m_recall->hide();
        return {};
    }
    const int step = m_record->step();
    const Core::ActionPlan &plan = m_record->plan();
    const Core::StepInfo info = step >= 0 ? plan.steps[size_t(step)].info
                                          : Core::StepInfo{.copies = Core::CopyEffects::none()};
    const bool hasRecall = !info.abortCommand.isEmpty() || m_record->recallable();
    m_recall->setVisible(hasRecall);
    m_recall->setEnabled(m_record->recallable());
    m_recall->setToolTip(ActionText::plainToolTip(info.abortCommand));
    // "It cannot be cancelled" would contradict the button that cancels the migration.
    const bool hasStop = !hasRecall || m_record->cancellable() || m_record->wasCancelRequested();
    const QString stop = hasStop ? stopText() : QString();
    m_stop->setVisible(hasStop);
    m_stop->setEnabled(m_record->cancellable());
    m_stop->setText(plan.isMonitoringStep(step) ? tr("Stop waiting") : tr("Cancel action"));
    m_stop->setToolTip(ActionText::plainToolTip(stop));
    if (!m_record->cancellable() && !m_record->wasCancelRequested()
        && !info.notAbortableReason.isEmpty())
        return abortCommandText(info); // it says the same, with the reason
    return (stop + u'\n' + abortCommandText(info)).trimmed();
}

QString RunButtons::stopText() const
{
    const int step = m_record->step();
    const Core::ActionPlan &plan = m_record->plan();
    if (m_record->wasCancelRequested())
        return isPastNoReturn(plan, step) ? tr("The action stops after the current step.")
                                          : tr("Cancelling…");
    if (!m_record->cancellable())
        return tr("The action is past the point of no return and cannot be cancelled.");
    if (step < 0)
        return tr("Repeating the pre-checks. Nothing has been changed yet.");
    const QList<int> skipped = skippedByCancel(plan, step);
    if (Core::isStagedJob(plan) && !skipped.isEmpty())
        return whatRemainsText(plan, step, skipped.first());
    const QString list = ActionText::stepList(plan, skipped);
    const int count = int(skipped.size());
    if (plan.isMonitoringStep(step))
        return count == 0
            ? tr("All commands were sent. To run other actions on the cluster, click “Stop "
                 "waiting”.")
            : tr("If you stop waiting, %n step(s) will not run: %1", nullptr, count).arg(list);
    QStringList lines;
    if (const Core::StepInfo &info = plan.steps[size_t(step)].info; info.runsUnattended)
        lines << Core::rendered(info.leftOnCancel);
    if (count > 0)
        lines << tr("If you cancel now, %n step(s) will not run: %1", nullptr, count).arg(list);
    return lines.join(u'\n').trimmed();
}

QString RunButtons::abortCommandText(const Core::StepInfo &step) const
{
    if (m_record->isAbortRequested())
        return tr("Cancelling the migration, then checking where the guest runs…");
    if (!step.abortCommand.isEmpty())
        return tr("If you cancel the migration in time, the guest stays on its current node.");
    return step.notAbortableReason.isEmpty() ? QString()
                                             : tr("This migration cannot be cancelled: %1.")
                                                   .arg(Core::rendered(step.notAbortableReason));
}
} // namespace Gui
