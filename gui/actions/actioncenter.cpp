// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/actioncenter.h"

#include "core/action/engine/planqueries.h"
#include "core/model/health/jobs.h"
#include "core/monitor/clustermonitor.h"
#include "core/plan/jobstages.h"
#include "core/stack/stacks.h"
#include "gui/actions/repairoffer.h"
#include "gui/actions/safetyoffers.h"
#include "gui/actions/sheethost.h"
#include "gui/actions/tasklist.h"
#include "gui/base/openbox.h"

#include <algorithm>

namespace Gui
{
ActionCenter::ActionCenter(const Theme &theme, const Core::Clock &clock, QWidget &window)
    : QObject(&window), m_theme(theme), m_clock(clock), m_window(window),
      m_host(new SheetHost(theme, &window)), m_tasks(new TaskList(this))
{
}

ActionCenter::~ActionCenter() = default;

ActionSheet *ActionCenter::sheet() const
{
    return m_host->sheet();
}

void ActionCenter::add(const QString &cluster, ClusterSource &facts, Core::ActionSource *actions)
{
    if (m_clusters.contains(cluster))
        return;
    m_clusters.insert(cluster, {&facts, actions, Core::runningAction(*facts.snapshot())});
    connect(&facts, &ClusterSource::changed, this, [this, cluster] { onSnapshotChanged(cluster); });
    emit clustersChanged();
}

void ActionCenter::remove(const QString &cluster)
{
    const auto it = m_clusters.find(cluster);
    if (it == m_clusters.end())
        return;
    disconnect(it->facts, nullptr, this, nullptr);
    m_clusters.erase(it);
    if (sheet() && sheet()->cluster() == cluster)
        sheet()->close();
    m_tasks->removeCluster(cluster);
    std::erase_if(m_entries,
                  [&](const Entry &entry) { return entry.record->cluster() == cluster; });
    emit clustersChanged();
    emit changed();
}

void ActionCenter::setCurrentCluster(const QString &cluster)
{
    if (sheet() && sheet()->cluster() != cluster)
        sheet()->close();
}

QString ActionCenter::unavailabilityReason(const QString &cluster) const
{
    const auto it = m_clusters.constFind(cluster);
    if (it == m_clusters.cend())
        return tr("No cluster is open.");
    if (!it->actions)
        return tr("This cluster is not live and cannot be changed.");
    return it->actions->role() == Core::UserRole::Viewer
        ? tr("Your role is read-only. Choose another role in the Actions menu.")
        : QString();
}

std::optional<Core::UserRole> ActionCenter::role(const QString &cluster) const
{
    const Core::ActionSource *actions = m_clusters.value(cluster).actions;
    return actions ? std::optional(actions->role()) : std::nullopt;
}

ActionSheet *ActionCenter::presentPlan(const QString &cluster, const Core::Planner &planner)
{
    const auto it = m_clusters.constFind(cluster);
    if (it == m_clusters.cend())
        return nullptr;
    const Core::ActionPlan plan = planner(*it->facts->snapshot());
    if (m_redirect && m_redirect(plan))
        return nullptr;
    ActionSheet *opened = openSheet(cluster, planner, plan);
    if (opened->plan().query)
        offer(*opened, opened->plan());
    return opened;
}

ActionSheet *ActionCenter::presentFollowUp(const QString &cluster, const Core::Planner &planner,
                                           const Core::ActionPlan &plan)
{
    if (sheet() && sheet()->isAwaitingConfirmation())
        return nullptr;
    ActionSheet *opened = presentPlan(cluster, planner);
    if (opened) {
        opened->complete(plan);
        opened->setFocus(); // an Enter that was meant for Close must not confirm an unread plan
    }
    return opened;
}

// `record` is the run of the plan, if it has begun.
QList<Core::Message> ActionCenter::stagesDoneBefore(const QString &cluster,
                                                    const Core::ActionPlan &plan,
                                                    const ActionRecord *record) const
{
    QList<Core::Message> titles;
    for (const Entry &entry : m_entries) {
        const ActionRecord &earlier = *entry.record;
        if (&earlier == record)
            break;
        if (earlier.cluster() != cluster)
            continue;
        const auto &outcome = earlier.outcome();
        const bool hasEndedJob = outcome && outcome->kind == Core::OutcomeKind::Done
            && earlier.plan().laterStages.isEmpty();
        if (hasEndedJob || !Core::isSameStagedJob(earlier.plan(), plan)) {
            titles.clear();
            continue;
        }
        for (const Core::JobStage &stage : Core::stagesOf(earlier.plan())) {
            if (earlier.steps().value(stage.lastStep).state == StepState::Done
                && !titles.contains(stage.title))
                titles << stage.title;
        }
    }
    return titles;
}

ActionSheet *ActionCenter::openSheet(const QString &cluster, const Core::Planner &planner,
                                     const Core::ActionPlan &plan, const ActionRecord *record)
{
    auto *newSheet
        = new ActionSheet(m_theme, cluster, plan, m_clusters.value(cluster).facts, m_host);
    newSheet->setEarlierStages(stagesDoneBefore(cluster, plan, record));
    newSheet->setUnavailabilityReason(unavailabilityReason(cluster));
    connect(newSheet, &ActionSheet::confirmed, this,
            [this, newSheet](const Core::ActionPlan &shown, const Core::Approval &approval) {
                start(*newSheet, shown, approval);
            });
    connect(newSheet, &ActionSheet::newPlanRequested, this,
            [this, cluster, planner] { presentPlan(cluster, planner); });
    connect(newSheet, &ActionSheet::nextActionRequested, this,
            [this, cluster](const Core::Planner &next) { presentPlan(cluster, next); });
    emit showClusterRequested(newSheet->cluster());
    m_planner = planner;
    m_queried.reset();
    m_host->open(newSheet);
    return newSheet;
}

void ActionCenter::start(ActionSheet &sheet, const Core::ActionPlan &shown,
                         const Core::Approval &approval)
{
    const Cluster cluster = m_clusters.value(sheet.cluster());
    if (!cluster.actions || &sheet != m_host->sheet())
        return;
    const Core::SnapshotPtr before = cluster.facts->snapshot();
    Entry entry{.record = std::make_unique<ActionRecord>(sheet.cluster(), shown, m_clock),
                .planner = m_planner,
                .outages = GuestOutages(shown, *before)};
    for (const Core::GuestView &guest : Core::guestsOf(*before)) {
        if (!guest.hosts.isEmpty())
            entry.runningBefore << guest.id;
    }
    ActionRecord &record = *entry.record;
    record.setKnownProblems(cluster.facts->monitor().view().health.problems);
    m_entries.push_back(std::move(entry));
    record.follow(cluster.actions->run(m_planner, shown, approval));
    m_tasks->add(record);
    connect(&record, &ActionRecord::ended, this, [this, name = sheet.cluster()] {
        onSnapshotChanged(name);
        emit changed();
    });
    sheet.follow(record);
    emit changed();
}

// A query runs on a node, so it is not repeated for every snapshot: only when the provisional plan
// changes. The engine repeats it before it sends anything.
void ActionCenter::offer(ActionSheet &sheet, const Core::ActionPlan &plan)
{
    Core::ActionSource *actions = m_clusters.value(sheet.cluster()).actions;
    if (!plan.query || !actions) {
        m_queried.reset();
        return sheet.offer(plan);
    }
    if (m_queried && m_queried->sameAs(plan))
        return;
    m_queried = plan;
    Core::completePlan(*actions, plan, &sheet, [&sheet](const Core::ActionPlan &complete) {
        if (sheet.plan().query)
            sheet.complete(complete);
        else
            sheet.offer(complete);
    });
}

QMap<QString, Core::Job> ActionCenter::actionsOfOthers() const
{
    QMap<QString, Core::Job> jobs;
    for (const auto &[name, cluster] : m_clusters.asKeyValueRange()) {
        if (cluster.reported && !wasInterrupted(name, *cluster.reported)
            && (Core::isUndescribed(*cluster.reported)
                || cluster.reported->intent.run != cluster.ownRun))
            jobs.insert(name, *cluster.reported);
    }
    return jobs;
}

bool ActionCenter::wasInterrupted(const QString &cluster, const Core::Job &action) const
{
    return !Core::isUndescribed(action) && m_tasks->wasInterrupted(cluster, action.intent.run);
}

void ActionCenter::onSnapshotChanged(const QString &cluster)
{
    const Core::SnapshotPtr snapshot = m_clusters.value(cluster).facts->snapshot();
    Cluster &state = m_clusters[cluster];
    const std::optional<Core::Job> reported = Core::runningAction(*snapshot);
    if (const ActionRecord *own = runningActionOn(cluster); reported && own && own->step() >= 0)
        state.ownRun = reported->intent.run;
    if (std::exchange(state.reported, reported) != reported)
        emit actionsOfOthersChanged();
    // The tour shows sheets of its own, which have no planner.
    if (m_planner && sheet() && sheet()->cluster() == cluster
        && sheet()->isAwaitingConfirmation()) {
        sheet()->setUnavailabilityReason(
            unavailabilityReason(cluster)); // the role may have changed
        offer(*sheet(), m_planner(*snapshot));
    }
    for (Entry &entry : m_entries) {
        if (entry.record->cluster() != cluster)
            continue;
        entry.outages.observe(*snapshot, m_clock.elapsed());
        if (!entry.record->running())
            entry.outages.actionEnded();
        showRecoveryAdvice(entry);
    }
}

// A guest that was stopped temporarily stays stopped when a later step fails. A repair leaves
// guests stopped on purpose, and continues with their restores.
void ActionCenter::showRecoveryAdvice(const Entry &entry) const
{
    const auto &outcome = entry.record->outcome();
    if (!sheet() || sheet()->record() != entry.record.get() || !outcome)
        return;
    ActionAftermath aftermath{.outages = entry.outages.lines()};
    const bool repairs = isPartOfRepair(entry.record->plan());
    if (outcome->kind == Core::OutcomeKind::Done && !repairs)
        return sheet()->setAftermath(aftermath);
    ClusterView view;
    view.snapshot = m_clusters.value(entry.record->cluster()).facts->snapshot();
    view.guests = Core::guestsOf(*view.snapshot);
    aftermath.next
        = repairs ? nextRepairOffer(*view.snapshot) : safeStateOffer(*entry.record, *view.snapshot);
    for (const Core::GuestView &guest : view.guests) {
        if (guest.state != Core::GuestState::Stopped || !entry.runningBefore.contains(guest.id))
            continue;
        aftermath.stopped << Core::longGuestName(guest.id, guest.name);
        if (!aftermath.next && !repairs)
            aftermath.next = offerOf(guest.highlyAvailable ? Core::VerbKind::EnableService
                                                           : Core::VerbKind::StartGuest,
                                     guestSubject(guest.id), view);
    }
    sheet()->setAftermath(aftermath);
}

ActionSheet *ActionCenter::open(const ActionRecord &record)
{
    const auto it = std::find_if(m_entries.begin(), m_entries.end(),
                                 [&](const Entry &entry) { return entry.record.get() == &record; });
    if (it == m_entries.end())
        return nullptr;
    if (!sheet() || sheet()->record() != &record) {
        openSheet(record.cluster(), it->planner, record.plan(), &record)->follow(*it->record);
        showRecoveryAdvice(*it);
    }
    sheet()->takeFocus();
    return sheet();
}

void ActionCenter::showTask(int id)
{
    const std::optional<Task> task = m_tasks->find(id);
    if (!task)
        return;
    if (task->record) {
        open(*task->record);
        return;
    }
    emit showClusterRequested(task->cluster);
    emit auditLogRequested(task->auditId);
}

void ActionCenter::showCurrentTask()
{
    const QList<Task> current = m_tasks->running() + m_tasks->unresolved();
    if (current.isEmpty())
        emit auditLogRequested(0);
    else
        showTask(current.first().id);
}

// The audit log does not store the configuration file of an activation.
bool ActionCenter::canPlanAgain(const Task &task)
{
    // The verb does not include the new file. A split-brain repair uses the same verb as the repair
    // after a verify, which is a different action.
    return task.verb && task.verb->kind != Core::VerbKind::ActivateConfig
        && task.verb->kind != Core::VerbKind::Repair;
}

void ActionCenter::planTask(int id)
{
    const std::optional<Task> task = m_tasks->find(id);
    if (task && task->verb && canPlanAgain(*task))
        presentPlan(task->cluster, [verb = *task->verb](const Core::ClusterSnapshot &now) {
            return Core::planVerb(verb, now);
        });
}

int ActionCenter::running() const
{
    return int(std::count_if(m_entries.cbegin(), m_entries.cend(),
                             [](const Entry &entry) { return entry.record->running(); }));
}

const ActionRecord *ActionCenter::runningActionOn(const QString &cluster) const
{
    for (const Entry &entry : m_entries) {
        if (entry.record->running() && (cluster.isEmpty() || entry.record->cluster() == cluster))
            return entry.record.get();
    }
    return nullptr;
}

void ActionCenter::confirmLeaving(const QString &cluster, std::function<void()> then)
{
    const ActionRecord *runs = runningActionOn(cluster);
    if (!runs)
        return then();
    if (m_question)
        m_question->close();
    m_question = confirmDiscard(
        {tr("An action is running"),
         tr("“%1” is not finished.").arg(Core::rendered(runs->plan().title)),
         tr("Commands already sent will keep running, but the remaining steps will not "
            "run. The task bar will show the result when you open the cluster again."),
         tr("Stay"), tr("Leave anyway")},
        m_window, std::move(then));
}

QList<const ActionRecord *> ActionCenter::records() const
{
    QList<const ActionRecord *> all;
    for (auto it = m_entries.crbegin(); it != m_entries.crend(); ++it)
        all << it->record.get();
    return all;
}
} // namespace Gui
