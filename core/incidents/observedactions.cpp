// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/observedactions.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/health/jobs.h"
#include "core/plan/verbs.h"

#include <algorithm>

namespace Core
{
namespace
{
constexpr qsizetype observedActionsKept = 200;
constexpr qint64 leaseOutlivesReportBy = 60; // seconds

std::optional<Outcome> outcomeOfJob(JobState state, int step)
{
    if (state == JobState::Running)
        return std::nullopt;
    if (state == JobState::Done)
        return Outcome{OutcomeKind::Done, step};
    if (state == JobState::Unwatched)
        return Outcome{OutcomeKind::NotConfirmed, step, Error{ErrorKind::Cancelled}};
    return Outcome{step < 0 ? OutcomeKind::Refused : OutcomeKind::NotConfirmed, step};
}

JournalEntry entryOfJob(qint64 id, const Job &job, const QDateTime &now)
{
    JournalEntry entry{.id = id,
                       .user = job.owner.section(u'@', 0, -2),
                       .host = job.owner.section(u'@', -1),
                       .at = now,
                       .title = job.title};
    // Other requests, such as a repair, would be judged by their steps, which are not reported.
    if (const auto verb = requestFromJson(job.request); verb && isDrill(verb->kind))
        entry.userRequest = job.request;
    return entry;
}
} // namespace

bool ObservedActions::follow(Followed &action, const Job &job, const QDateTime &now)
{
    JournalEntry &entry = action.entry;
    // The copy of a node that was unreachable meanwhile is outdated.
    if (job.progress < action.job.progress)
        return false;
    if (job.progress > action.job.progress) {
        entry.lines.removeIf(
            [](const JournalLine &line) { return line.event == JournalEvent::Progress; });
        const bool isNextStep = job.step > action.job.step;
        entry.lines << JournalLine{isNextStep ? JournalEvent::StepBegan : JournalEvent::Progress,
                                   now, job.step};
    }
    const bool hasBegun = action.job.step < 0 && job.step >= 0;
    const std::optional<Outcome> outcome = outcomeOfJob(job.state, job.step);
    const bool hasEnded = !std::exchange(entry.outcome, outcome) && outcome;
    if (hasEnded)
        entry.endedAt = now;
    entry.job = job.intent;
    action.job = job;
    action.seenAt = now;
    return hasBegun || hasEnded;
}

bool ObservedActions::update(const ClusterSnapshot &snapshot, const QDateTime &now)
{
    // A short action can begin and end between two polls. The first report may be of any age.
    QStringList newRuns;
    for (const NodeName &node : nodesOf(snapshot)) {
        const NodeJobs *jobs = freshFact(snapshot, node, &Machine::jobs);
        const QString run = jobs && jobs->action ? jobs->action->intent.run : QString();
        if (m_lastRuns.value(node, run) != run)
            newRuns << run;
        if (jobs)
            m_lastRuns.insert(node, run);
        else
            m_lastRuns.remove(node);
    }
    bool changed = false;
    for (const Job &job : reportedActions(snapshot)) {
        auto known = std::ranges::find(m_actions, job.intent.run, [](const Followed &action) {
            return action.job.intent.run;
        });
        if (known == m_actions.end()) {
            if (isUndescribed(job)
                || (job.state != JobState::Running && !newRuns.contains(job.intent.run)))
                continue;
            known = m_actions.insert(0, {.entry = entryOfJob(--m_lastId, job, now)});
        }
        changed = follow(*known, job, now) || changed;
    }
    // The end of a job that stops both nodes is never reported.
    for (Followed &action : m_actions) {
        if (action.entry.outcome || action.seenAt.secsTo(now) <= leaseOutlivesReportBy)
            continue;
        action.entry.outcome = outcomeOfJob(JobState::Unwatched, action.job.step);
        action.entry.endedAt = action.seenAt;
    }
    m_actions.resize(std::min(m_actions.size(), observedActionsKept));
    return changed;
}

QList<JournalEntry> ObservedActions::entries() const
{
    QList<JournalEntry> entries;
    for (const Followed &action : m_actions)
        entries << action.entry;
    return entries;
}
} // namespace Core
