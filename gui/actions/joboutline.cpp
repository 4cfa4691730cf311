// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/joboutline.h"

#include "core/base/shortlist.h"
#include "core/plan/jobstages.h"
#include "gui/actions/actionsheet.h"
#include "gui/actions/actiontext.h"
#include "gui/actions/stagelist.h"
#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"
#include "gui/base/words.h"

#include <QLabel>

namespace Gui
{
namespace
{
constexpr int jobOutlineWidth = 330;
constexpr qsizetype mostStepsInDetail = 6;

QString jobName(const Core::JobIntent &job)
{
    if (job.kind == Core::JobKind::Update)
        return JobOutline::tr("Update both nodes");
    if (job.kind == Core::JobKind::Repair)
        return JobOutline::tr("Repair of %1").arg(job.subject);
    if (job.kind == Core::JobKind::DiskReplacement)
        return JobOutline::tr("Disk replacement");
    return JobOutline::tr("Restore redundancy");
}

// The step that tells most about the stage: the first that is not done, or else the last.
int tellingStepOf(const Core::JobStage &stage, const ActionRecord &record)
{
    int step = stage.firstStep;
    while (step < stage.lastStep && record.steps().value(step).state == StepState::Done)
        ++step;
    return step;
}

QString plannedStageDetail(const Core::JobStage &stage, const Core::ActionPlan &plan)
{
    QStringList titles;
    for (int step = stage.firstStep; step <= stage.lastStep; ++step) {
        const Core::Message &title = plan.steps[size_t(step)].info.title;
        if (title != stage.title)
            titles << Core::rendered(Core::withShortLists(title));
    }
    return titles.isEmpty() ? JobOutline::tr("Not started")
                            : Words::joined(titles.mid(0, mostStepsInDetail));
}

QIcon iconOfStepState(StepState state, const Theme &theme)
{
    if (state == StepState::Running)
        return tintedIcon(QStringLiteral(":/icons/play.svg"), theme.colors().link);
    return toneIcon(theme.colors(), ActionText::outcomeStatus(state).tone);
}

StageRow jobStageRow(const Core::JobStage &stage, const ActionSheet &sheet, const Theme &theme)
{
    const ActionRecord *record = sheet.record();
    const int step = record ? tellingStepOf(stage, *record) : stage.firstStep;
    const StepRecord told = record ? record->steps().value(step) : StepRecord();
    StepState state = told.state;
    if (state == StepState::Waiting && step > stage.firstStep)
        state = StepState::Running;
    StageRow row{.title = Core::rendered(stage.title),
                 .detail = plannedStageDetail(stage, sheet.plan()),
                 .icon = iconOfStepState(state, theme),
                 .state = ActionText::outcomeStatus(state).word};
    if (state == StepState::Running) {
        const Core::Message &title = sheet.plan().steps[size_t(step)].info.title;
        row.detail
            = Core::rendered(Core::withShortLists(told.progress ? told.progress->text : title));
        if (row.detail == row.title)
            row.detail = JobOutline::tr("Running");
    } else if (record && state == StepState::Done) {
        std::chrono::milliseconds took{0};
        for (int done = stage.firstStep; done <= stage.lastStep; ++done)
            took += record->elapsed(done);
        row.detail = took < std::chrono::seconds(1)
            ? JobOutline::tr("Done")
            : JobOutline::tr("Done in %1").arg(Core::durationText(took));
    } else if (state == StepState::Skipped) {
        row.detail = row.state = JobOutline::tr("Not run");
    } else if (state != StepState::Waiting) {
        row.detail = row.state.left(1).toUpper() + row.state.mid(1);
    }
    return row;
}
} // namespace

JobOutline::JobOutline(const Theme &theme, QWidget *parent)
    : QFrame(parent), m_theme(theme), m_title(textLabel({}, "title")),
      m_cluster(textLabel({}, "muted")), m_list(new StageList(theme))
{
    setObjectName(QStringLiteral("panelCard"));
    setFixedWidth(theme.scaled(jobOutlineWidth));
    m_list->setObjectName(QStringLiteral("jobStages"));
    setLayout(vbox({vbox({m_title, m_cluster}, 2, {8, 4, 8, 0}), {m_list, 1}}, 8, {8, 8, 8, 8}));
    whenLanguageChanges(this, [this] { m_list->setAccessibleName(tr("Stages of the job")); });
    connect(m_list, &QListWidget::currentRowChanged, this, [this](int row) {
        if (m_sheet)
            m_sheet->showStage(row - int(m_sheet->earlierStages().size()));
    });
}

void JobOutline::follow(ActionSheet &sheet)
{
    m_sheet = &sheet;
    m_currentRow = -1;
    connect(&sheet, &ActionSheet::refreshed, this, &JobOutline::refresh);
    refresh();
}

void JobOutline::refresh()
{
    if (!m_sheet || !m_sheet->showsJob())
        return;
    const Core::ActionPlan &plan = m_sheet->plan();
    const ActionRecord *record = m_sheet->record();
    m_title->setText(jobName(plan.job));
    m_cluster->setText(tr("Cluster %1").arg(m_sheet->cluster()));
    QList<StageRow> rows;
    for (const Core::Message &title : m_sheet->earlierStages())
        rows << StageRow{Core::rendered(title), tr("Done"), toneIcon(m_theme.colors(), Tone::Ok)};
    int current = int(rows.size());
    for (const Core::JobStage &stage :
         plan.query ? QList<Core::JobStage>() : Core::stagesOf(plan)) {
        if (record && stage.firstStep <= record->step())
            current = int(rows.size());
        rows << jobStageRow(stage, *m_sheet, m_theme);
    }
    if (m_sheet->isAwaitingConfirmation() && current < rows.size())
        rows[current].detail = tr("Needs your confirmation");
    for (const Core::Message &title : plan.laterStages)
        rows << StageRow{Core::rendered(title), tr("Later, with its own confirmation"),
                         toneIcon(m_theme.colors(), Tone::Neutral)};
    m_list->setCount(rows.size());
    m_list->showStages(rows);
    if (current < rows.size() && std::exchange(m_currentRow, current) != current) {
        const QSignalBlocker quiet(m_list); // the sheet follows the running stage by itself
        m_list->setCurrentRow(current);
    }
}
} // namespace Gui
