// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/tasklist.h"

#include "core/base/whendone.h"
#include "core/store/journal.h"

#include <algorithm>
#include <utility>

namespace Gui
{
namespace
{
// Identifies the note in stored audit logs, regardless of its wording. Do not change it.
constexpr QStringView dismissalMark = u"dismissed";

bool isDismissal(const Core::JournalLine &line)
{
    return line.event == Core::JournalEvent::Note && line.text == dismissalMark;
}

// A cancelled action is unfinished if it had already completed a change.
bool isUnresolved(const Core::Outcome &outcome, const QList<Core::StepEffect> &effects)
{
    if (outcome.kind == Core::OutcomeKind::Cancelled)
        return std::ranges::any_of(effects.mid(0, std::max(0, outcome.step)), changesCluster);
    return outcome.kind != Core::OutcomeKind::Done;
}

// A job keeps its identity although its remaining steps change. Any other plan is its commands.
QString taskIdentity(const Core::JobIntent &job, const QStringList &commands)
{
    return job.kind == Core::JobKind::Action ? job.jobId() + commands.join(u'\n') : job.jobId();
}

// The plan that closes or abandons a job names it as its subject.
QStringList jobsClosedBy(const Core::JobIntent &job)
{
    const bool namesJob = job.kind == Core::JobKind::Action && !job.subject.isEmpty();
    return namesJob ? QStringList{job.subject} : QStringList();
}

// An update resumes on the node where it stopped, and a restoration with the guests that remain.
bool isResumableTask(const Task &task)
{
    return task.verb
        && (task.verb->kind == Core::VerbKind::UpdateNodes
            || task.verb->kind == Core::VerbKind::RestoreNode);
}

bool isSameRequest(const Task &a, const Task &b)
{
    if (a.cluster != b.cluster)
        return false;
    if (isResumableTask(a) && isResumableTask(b))
        return a.verb->kind == b.verb->kind;
    if (a.verb && b.verb)
        return *a.verb == *b.verb;
    return a.job.isEmpty() || b.job.isEmpty() ? a.title == b.title : a.job == b.job;
}

bool resolves(const Task &done, const Task &earlier)
{
    return isSameRequest(earlier, done)
        || (done.cluster == earlier.cluster && done.closes.contains(earlier.job));
}

Task taskOf(const Core::JournalEntry &entry)
{
    QStringList commands;
    for (const Core::JournalStep &step : entry.steps)
        commands << step.preview;
    const bool endedByItself = entry.endedAt.isValid() && !entry.foundAtStart;
    Task task{.cluster = entry.cluster,
              .title = entry.title,
              .verb = Core::requestFromJson(entry.userRequest),
              .at = endedByItself ? entry.endedAt : entry.at,
              .outcome = entry.outcome,
              .auditId = entry.id,
              .job = entry.job ? taskIdentity(*entry.job, commands) : QString(),
              .closes = entry.job ? jobsClosedBy(*entry.job) : QStringList(),
              .run = entry.job ? entry.job->run : QString()};
    QList<Core::StepEffect> effects;
    for (const Core::JournalStep &step : entry.steps)
        effects << step.effect;
    task.needsAttention = entry.outcome && isUnresolved(*entry.outcome, effects)
        && std::ranges::none_of(entry.lines, isDismissal);
    if (entry.foundAtStart && !entry.lines.isEmpty()
        && entry.lines.last().event == Core::JournalEvent::Note)
        task.foundState = entry.lines.last().message;
    return task;
}
} // namespace

void TaskList::add(ActionRecord &record)
{
    QStringList commands;
    for (const Core::Step &step : record.plan().steps)
        commands << step.info.preview;
    const Task task{.id = ++m_lastId,
                    .cluster = record.cluster(),
                    .title = record.plan().title,
                    .verb = record.plan().verb,
                    .at = record.beganAt(),
                    .record = &record,
                    .job = taskIdentity(record.plan().job, commands),
                    .closes = jobsClosedBy(record.plan().job) + record.plan().finishesJobs};
    // A refused attempt changed nothing, so the next attempt replaces it.
    m_tasks.removeIf([&task](const Task &earlier) {
        return earlier.outcome && earlier.outcome->kind == Core::OutcomeKind::Refused
            && earlier.record && isSameRequest(earlier, task);
    });
    m_tasks << task;
    connect(&record, &ActionRecord::changed, this, &TaskList::changed);
    connect(&record, &ActionRecord::ended, this, [this, &record] { onActionEnded(record); });
    emit changed();
}

void TaskList::onActionEnded(const ActionRecord &record)
{
    const auto task
        = std::find_if(m_tasks.begin(), m_tasks.end(),
                       [&record](const Task &candidate) { return candidate.record == &record; });
    const std::optional<Core::Outcome> &outcome = record.outcome();
    if (task == m_tasks.end() || !outcome)
        return;
    QList<Core::StepEffect> effects;
    for (const Core::Step &step : record.plan().steps)
        effects << step.info.effect;
    task->outcome = outcome;
    task->at = record.endedAt();
    task->needsAttention = isUnresolved(*outcome, effects);
    for (Task &earlier : m_tasks) {
        if (outcome->kind == Core::OutcomeKind::Done && resolves(*task, earlier))
            earlier.needsAttention = false;
    }
    emit changed();
}

void TaskList::setAuditLog(const QString &cluster, Core::Journal &log)
{
    m_logs.insert(cluster, &log);
    connect(&log, &Core::Journal::quarantined, this, [this] {
        for (Task &task : m_tasks)
            task.auditId = 0; // the new log reuses the numbers
    });
    Core::whenDone(log.entries(), this,
                   [this, cluster](const Core::Expected<QList<Core::JournalEntry>> &entries) {
                       // The audit log page reports a log that cannot be read.
                       if (entries && m_logs.contains(cluster))
                           restore(cluster, *entries);
                   });
}

void TaskList::restore(const QString &cluster, const QList<Core::JournalEntry> &newestFirst)
{
    QList<Task> succeeded;
    for (const Core::JournalEntry &entry : newestFirst) {
        if (entry.cluster != cluster || !entry.outcome)
            continue;
        const Task task = taskOf(entry);
        const auto isRetry = [&task](const Task &later) { return resolves(later, task); };
        if (entry.outcome->kind == Core::OutcomeKind::Done)
            succeeded << task;
        else if (task.needsAttention && std::ranges::none_of(succeeded, isRetry))
            addEntry(entry);
    }
    emit changed();
}

void TaskList::addInterrupted(const QList<Core::JournalEntry> &entries)
{
    for (const Core::JournalEntry &entry : entries)
        addEntry(entry);
    emit changed();
}

void TaskList::addEntry(const Core::JournalEntry &entry)
{
    Task task = taskOf(entry);
    for (Task &known : m_tasks) {
        if (!known.record && known.auditId == entry.id) {
            known.foundState = task.foundState;
            return;
        }
    }
    task.id = ++m_lastId;
    m_tasks << task;
}

void TaskList::removeCluster(const QString &cluster)
{
    m_logs.remove(cluster);
    m_tasks.removeIf([&cluster](const Task &task) { return task.cluster == cluster; });
    emit changed();
}

void TaskList::dismiss(int id)
{
    for (Task &task : m_tasks) {
        if (task.id == id && std::exchange(task.needsAttention, false))
            writeDismissal(task);
    }
    emit changed();
}

void TaskList::writeDismissal(const Task &task)
{
    Core::Journal *log = m_logs.value(task.cluster);
    if (!log)
        return;
    const Core::JournalLine line{.event = Core::JournalEvent::Note,
                                 .at = QDateTime::currentDateTimeUtc(),
                                 .text = dismissalMark.toString(),
                                 .message = Core::Message::tr("Dismissed from the task bar")};
    if (task.auditId > 0)
        log->add(task.auditId, line);
    if (!task.record)
        return;
    // A run does not report its audit log entry, so the entry is found by time: a cluster runs only
    // one action at a time. An action that was refused before its first step has no entry.
    Core::whenDone(log->entries(), log,
                   [log, line, task, began = task.record->beganAt()](const auto &entries) {
                       for (const auto &entry : entries.value_or(QList<Core::JournalEntry>())) {
                           if (entry.cluster == task.cluster && entry.at >= began
                               && entry.at <= task.at)
                               log->add(entry.id, line);
                       }
                   });
}

QList<Task> TaskList::running() const
{
    QList<Task> tasks = m_tasks;
    tasks.removeIf([](const Task &task) { return task.outcome || !task.record; });
    return tasks;
}

QList<Task> TaskList::unresolved() const
{
    QList<Task> tasks = m_tasks;
    tasks.removeIf([](const Task &task) { return !task.needsAttention; });
    std::sort(tasks.begin(), tasks.end(), [](const Task &a, const Task &b) {
        return a.at == b.at ? a.id > b.id : a.at > b.at;
    });
    return tasks;
}

QList<Task> TaskList::awaitingRetry() const
{
    QList<Task> tasks = unresolved();
    for (const Task &retry : running())
        tasks.removeIf([&retry](const Task &task) { return isSameRequest(task, retry); });
    return tasks;
}

std::optional<Task> TaskList::lastDone() const
{
    const auto last = std::find_if(m_tasks.crbegin(), m_tasks.crend(),
                                   [](const Task &task) { return !task.record.isNull(); });
    if (last == m_tasks.crend() || !last->outcome || last->outcome->kind != Core::OutcomeKind::Done)
        return std::nullopt;
    return *last;
}

bool TaskList::wasInterrupted(const QString &cluster, const QString &run) const
{
    return std::ranges::any_of(m_tasks, [&](const Task &task) {
        return task.cluster == cluster && task.run == run && task.outcome
            && task.outcome->kind == Core::OutcomeKind::Unknown;
    });
}

std::optional<Task> TaskList::find(int id) const
{
    const auto task = std::ranges::find(m_tasks, id, &Task::id);
    return task == m_tasks.cend() ? std::nullopt : std::optional(*task);
}
} // namespace Gui
