// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/taskstrip.h"

#include "core/model/health/jobs.h"
#include "gui/actions/actioncenter.h"
#include "gui/actions/actiontext.h"
#include "gui/actions/taskline.h"
#include "gui/actions/tasklist.h"
#include "gui/actions/windowadvice.h"
#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"
#include "gui/base/words.h"

#include <QMenu>
#include <QToolButton>

namespace Gui
{
namespace
{
constexpr qsizetype tasksInMenu = 8;

QString taskTime(const QDateTime &utc)
{
    const bool today = utc.toLocalTime().date() == QDate::currentDate();
    return today ? Words::clockMinutes(utc) : Words::moment(utc);
}

QString taskDetail(const Task &task, const ActionCenter &center)
{
    if (!task.foundState.isEmpty())
        return windowAdvice(task.foundState, {task.cluster, center.facts(task.cluster)});
    return task.outcome && task.outcome->error ? Core::rendered(task.outcome->error->what)
                                               : QString();
}

// If this returns false, the sheet first shows the steps that cancelling would skip.
bool canCancelWithoutReview(const ActionRecord &record)
{
    const bool lastStep = record.step() + 1 == int(record.steps().size());
    return record.recallable() ? lastStep : !record.hasChangedCluster();
}
} // namespace

TaskStrip::TaskStrip(const Theme &theme, ActionCenter &center, QWidget *parent)
    : QWidget(parent), m_center(center), m_unresolved(new TaskLine(theme)),
      m_unresolvedDetails(makeButton("unresolvedDetails")), m_again(makeButton("planTaskAgain")),
      m_dismiss(makeButton("dismissTask")), m_current(new TaskLine(theme)),
      m_cancel(makeButton("cancelTask")), m_currentDetails(makeButton("currentDetails")),
      m_more(makeButton("moreTasks")), m_menu(attachDropDownMenu(*m_more))
{
    m_unresolved->setObjectName(QStringLiteral("unresolvedTask"));
    m_current->setObjectName(QStringLiteral("currentTask"));
    setLayout(hbox({m_unresolved, m_unresolvedDetails, m_again, m_dismiss, m_current, m_cancel,
                    m_currentDetails, m_more, space},
                   4));
    connect(m_unresolvedDetails, &QToolButton::clicked, this,
            [this] { m_center.showTask(m_unresolvedId); });
    connect(m_again, &QToolButton::clicked, this, [this] { m_center.planTask(m_unresolvedId); });
    connect(m_dismiss, &QToolButton::clicked, this,
            [this] { m_center.tasks().dismiss(m_unresolvedId); });
    connect(m_cancel, &QToolButton::clicked, this, &TaskStrip::cancel);
    connect(m_currentDetails, &QToolButton::clicked, this,
            [this] { m_center.showTask(m_currentId); });
    connect(m_menu, &QMenu::aboutToShow, this, &TaskStrip::fillMenu);
    connect(&center.tasks(), &TaskList::changed, this, &TaskStrip::refresh);
    connect(&center, &ActionCenter::clustersChanged, this, &TaskStrip::refresh);
    connect(&center, &ActionCenter::actionsOfOthersChanged, this, &TaskStrip::refresh);
    connect(&theme, &Theme::changed, this, &TaskStrip::refresh);
    whenLanguageChanges(this, [this] { refresh(); });
}

QToolButton *TaskStrip::makeButton(const char *name)
{
    QToolButton *button = linkButton(this);
    button->setObjectName(QString::fromLatin1(name));
    return button;
}

void TaskStrip::refresh()
{
    setAccessibleName(tr("Tasks"));
    m_unresolvedDetails->setText(tr("Details"));
    m_currentDetails->setText(tr("Details"));
    m_again->setText(tr("Plan again"));
    m_cancel->setText(tr("Cancel"));
    m_dismiss->setText(tr("Dismiss"));
    const QList<Task> unresolved = m_center.tasks().awaitingRetry();
    const QList<Task> running = m_center.tasks().running();
    showUnresolved(unresolved.isEmpty() ? nullptr : &unresolved.first());
    const QMap<QString, Core::Job> others = m_center.actionsOfOthers();
    if (running.isEmpty() && !others.isEmpty())
        showActionOfOther(others.firstKey(), others.first());
    else if (running.isEmpty() && unresolved.isEmpty())
        showIdle();
    else
        showRunning(running.isEmpty() ? nullptr : &running.first());
    const int more = int(unresolved.mid(1).size() + running.mid(1).size());
    m_more->setText(tr("%n more", nullptr, more));
    m_more->setVisible(more > 0);
}

void TaskStrip::showUnresolved(const Task *task)
{
    m_unresolvedId = task ? task->id : 0;
    m_unresolved->setVisible(task != nullptr);
    m_unresolvedDetails->setVisible(task != nullptr);
    m_dismiss->setVisible(task != nullptr);
    // For an action of this session, the button is in its sheet instead.
    m_again->setVisible(task && !task->record && ActionCenter::canPlanAgain(*task));
    if (task)
        m_unresolved->setContent(
            {TaskLine::Kind::Unresolved, statusOf(*task), taskDetail(*task, m_center)});
}

void TaskStrip::showRunning(const Task *task)
{
    m_currentId = task ? task->id : 0;
    m_current->setVisible(task != nullptr);
    m_currentDetails->setVisible(task != nullptr);
    m_cancel->setVisible(task && (task->record->cancellable() || task->record->recallable()));
    if (!task)
        return;
    const ActionRecord &record = *task->record;
    const int steps = int(record.steps().size());
    const StepRecord step = record.steps().value(record.step());
    TaskLine::Content content{TaskLine::Kind::Running, titleOf(*task), tr("Checking…")};
    if (record.step() >= 0) {
        content.detail = ActionText::positionText(record.plan(), record.step());
        content.fraction = double(record.step()) / steps;
    }
    if (step.progress) {
        content.detail = Words::joined({content.detail, Core::rendered(step.progress->text)});
        if (step.progress->fraction)
            content.fraction = step.progress->fraction;
    }
    m_current->setContent(content);
    m_cancel->setText(canCancelWithoutReview(record) ? tr("Cancel") : tr("Cancel…"));
}

void TaskStrip::showActionOfOther(const QString &cluster, const Core::Job &job)
{
    showRunning(nullptr);
    TaskLine::Content content{TaskLine::Kind::RunningElsewhere,
                              titleOf({.cluster = cluster, .title = Core::jobTitle(job)}),
                              Core::rendered(Core::jobStatusText(job))};
    if (job.step >= 0 && job.step < job.steps)
        content.fraction = double(job.step) / job.steps;
    m_current->setContent(content);
    m_current->show();
}

void TaskStrip::showIdle()
{
    const std::optional<Task> last = m_center.tasks().lastDone();
    m_currentId = last ? last->id : 0;
    m_current->setContent(
        {TaskLine::Kind::Idle, tr("No task running"), last ? statusOf(*last) : QString()});
    m_current->show();
    m_cancel->hide();
    m_currentDetails->setVisible(last.has_value());
}

void TaskStrip::fillMenu()
{
    m_menu->clear();
    const QList<Task> unresolved = m_center.tasks().awaitingRetry();
    const QList<Task> others = m_center.tasks().running().mid(1) + unresolved.mid(1);
    for (const Task &task : others.mid(0, tasksInMenu))
        m_menu->addAction(statusOf(task).replace(u'&', QStringLiteral("&&")), this,
                          [this, id = task.id] { m_center.showTask(id); });
    if (unresolved.isEmpty())
        return;
    m_menu->addSeparator();
    m_menu->addAction(tr("Dismiss all"), this, [this, unresolved] {
        for (const Task &task : unresolved)
            m_center.tasks().dismiss(task.id);
    });
}

void TaskStrip::cancel()
{
    const std::optional<Task> task = m_center.tasks().find(m_currentId);
    if (!task || !task->record)
        return;
    if (!canCancelWithoutReview(*task->record))
        m_center.showTask(task->id);
    else if (task->record->recallable())
        task->record->recall();
    else
        task->record->cancel();
}

QString TaskStrip::titleOf(const Task &task) const
{
    const QString title = Core::rendered(task.title);
    return m_center.clusterCount() > 1 ? Words::joined({task.cluster, title}) : title;
}

QString TaskStrip::statusOf(const Task &task) const
{
    if (!task.outcome)
        return titleOf(task);
    const auto status
        = [&](const QString &pattern) { return pattern.arg(titleOf(task), taskTime(task.at)); };
    switch (task.outcome->kind) {
    case Core::OutcomeKind::Done:
        return status(tr("Last: %1 (%2)"));
    case Core::OutcomeKind::NotConfirmed:
        return status(tr("%1: not confirmed (%2)"));
    case Core::OutcomeKind::Failed:
        return status(tr("%1: failed (%2)"));
    case Core::OutcomeKind::Cancelled:
        return status(tr("%1: unfinished (%2)"));
    case Core::OutcomeKind::Refused:
        return status(tr("%1: refused (%2)"));
    case Core::OutcomeKind::Unknown:
        break;
    }
    return status(tr("%1: interrupted (%2)"));
}
} // namespace Gui
