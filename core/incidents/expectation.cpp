// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/expectation.h"

#include "core/incidents/olderactions.h"

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr std::chrono::milliseconds lastContactLead = 3s; // up to one poll before the failure
constexpr std::chrono::milliseconds effectLag = 60s;
constexpr std::chrono::milliseconds observersAgreeWithin = 30s;
constexpr std::chrono::milliseconds longestStall = 15min;

bool isDoneAction(const JournalEntry &action)
{
    return action.outcome && action.outcome->kind == OutcomeKind::Done;
}

// When the first step after `step` began; invalid if none has.
QDateTime startOfStepAfter(int step, const JournalEntry &action)
{
    if (step < 0)
        return action.at;
    for (const JournalLine &line : action.lines) {
        if (line.event == JournalEvent::StepBegan && line.step > step)
            return line.at;
    }
    return {};
}

QDateTime lastProgressOf(const JournalEntry &action)
{
    QDateTime last = action.at;
    for (const JournalLine &line : action.lines) {
        if (line.event == JournalEvent::StepBegan || line.event == JournalEvent::Progress)
            last = std::max(last, line.at);
    }
    return last;
}

struct EffectWindow {
    QDateTime latestStart;
    QDateTime until;
};

EffectWindow windowOf(const ExpectedEffect &effect, const JournalEntry &action,
                      const QDateTime &since)
{
    QDateTime end = startOfStepAfter(effect.lastStep, action);
    const bool isVerified = end.isValid() || isDoneAction(action);
    if (!end.isValid()) {
        const QDateTime stalled = lastProgressOf(action).addDuration(longestStall);
        if (!action.outcome)
            return {stalled, stalled};
        end = action.foundAtStart ? std::min(stalled, action.endedAt) : action.endedAt;
        if (hasGoneWrong(action))
            return {end, end};
    }
    const QDateTime latestStart = end.addDuration(effectLag);
    if (effect.end == EffectEnd::WithAction && isVerified)
        return {end, end.addDuration(observersAgreeWithin)};
    if (effect.end == EffectEnd::Lasting)
        return {latestStart, end.addDuration(plannedStateLasts)};
    if (effect.end == EffectEnd::Permanent)
        return {latestStart, end.addYears(100)};
    return {latestStart, effect.limit > 0s ? since.addDuration(effect.limit) : latestStart};
}

// A later action has verified the cluster's state, so nothing new follows from this one.
bool isSupersededAt(const QDateTime &time, const JournalEntry &action,
                    const QList<JournalEntry> &actions)
{
    return action.outcome && std::ranges::any_of(actions, [&](const JournalEntry &later) {
               return later.at > action.at && isDoneAction(later)
                   && time >= std::max(later.at, later.endedAt.addDuration(-lastContactLead));
           });
}

QDateTime deadlineOf(const ExpectedEffect &effect, const JournalEntry &action,
                     const QDateTime &since)
{
    const QDateTime start = startOfStepAfter(effect.firstStep - 1, action);
    const EffectWindow window = windowOf(effect, action, since);
    if (!start.isValid() || since < start.addDuration(-lastContactLead)
        || since > window.latestStart)
        return {};
    return effect.limit > 0s ? std::min(window.until, since.addDuration(effect.limit))
                             : window.until;
}
} // namespace

std::optional<Expectation> expectationOf(const QString &problem, int guest, const QDateTime &since,
                                         const QList<JournalEntry> &actions)
{
    std::optional<Expectation> latest;
    for (const JournalEntry &action : actions) {
        if (action.outcome
            && (action.outcome->kind == OutcomeKind::Refused
                || since > action.endedAt.addDuration(effectLag)))
            continue;
        for (const ExpectedEffect &effect : intentOf(action).effects) {
            const QDateTime until
                = effect.matches(problem, guest) ? deadlineOf(effect, action, since) : QDateTime();
            if (until.isValid() && (!latest || until > latest->until)
                && !isSupersededAt(since, action, actions))
                latest = Expectation{&action, until, effect.end >= EffectEnd::Lasting};
        }
    }
    return latest;
}

bool hasGoneWrong(const JournalEntry &action)
{
    if (!action.outcome || isDoneAction(action))
        return false;
    const std::optional<Error> &error = action.outcome->error;
    const bool isUnwatched = action.outcome->kind == OutcomeKind::NotConfirmed && error
        && error->kind == ErrorKind::Cancelled;
    return !isUnwatched;
}
} // namespace Core
