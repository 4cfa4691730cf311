// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/logs/shutdowns.h"

#include "core/incidents/logs/nodestops.h"
#include "core/parse/statedfaults.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace Core
{
namespace
{
constexpr auto longestShutdown = 5min;
constexpr auto longestStuckShutdown = 30min; // systemd's timeout for stopping Pacemaker
constexpr auto shutdownStopsGuestsWithin = 2min;
constexpr auto faultEndsMembershipWithin = 1min;
constexpr auto fenceFollowsDepartureWithin = 2min;

bool isShutdownLine(const LogEvent &event)
{
    return event.kind == LogEventKind::ShutdownRequested
        || event.kind == LogEventKind::MembershipStopped;
}

NodeName nodeConcernedBy(const LogEvent &event)
{
    return event.node.isEmpty() ? event.machine : event.node;
}
} // namespace

LogEvents eventsBetween(const LogEvents &events, const QDateTime &from, const QDateTime &until)
{
    const auto first = std::ranges::lower_bound(events, from, std::less(), &LogEvent::at);
    const auto last
        = std::ranges::upper_bound(first, events.end(), until, std::less(), &LogEvent::at);
    return {first, last};
}

QDateTime startOfShutdown(const Separation &separation, const LogEvents &events,
                          const QDateTime &notBefore)
{
    const QDateTime left = separation.opening.at;
    for (const LogEvent &event :
         eventsBetween(events, std::max(notBefore, left - longestShutdown), left)) {
        const bool stopsGuest = event.kind == LogEventKind::GuestStopped
            && left - event.at <= shutdownStopsGuestsWithin;
        if (nodeConcernedBy(event) == separation.node
            && (event.kind == LogEventKind::ShutdownRequested || stopsGuest))
            return event.at;
    }
    return left;
}

std::optional<LogEvent> unfinishedShutdownOf(const Separation &separation, const LogEvents &events,
                                             const QDateTime &notBefore)
{
    const QDateTime lost = separation.opening.at;
    std::optional<LogEvent> shutdown;
    for (const LogEvent &event :
         eventsBetween(events, std::max(notBefore, lost - longestStuckShutdown), lost)) {
        if (nodeConcernedBy(event) != separation.node)
            continue;
        if (isNodeRestart(event) || event.kind == LogEventKind::GuestStarted)
            shutdown.reset();
        else if (!shutdown && isShutdownLine(event))
            shutdown = event;
    }
    return shutdown;
}

bool hasLeftOnRequest(const NodeName &node, const QDateTime &time, const LogEvents &events)
{
    using enum LogEventKind;
    bool isRequested = false;
    bool hasLeft = false;
    for (const LogEvent &event :
         eventsBetween(events, time - longestStuckShutdown, time + longestShutdown)) {
        const bool isOwn = event.machine == node;
        const bool isBack = event.kind == Together || (isOwn && isNodeRestart(event));
        if (isBack && event.at > time)
            break;
        const bool isFailure = isOwn
            ? event.kind == WatchdogExpired
            : event.kind == TokenLost || event.kind == PeerFailed || event.kind == Fenced;
        if (isBack || isFailure)
            isRequested = hasLeft = false;
        else if (event.kind == ShutdownRequested && nodeConcernedBy(event) == node)
            isRequested = true;
        else if (!isOwn && (event.kind == PeerLeft || event.kind == Alone))
            hasLeft = isRequested;
    }
    return hasLeft;
}

bool hasShutdownAround(const QDateTime &time, const LogEvents &events)
{
    return std::ranges::any_of(
        eventsBetween(events, time - longestShutdown, time + shutdownStopsGuestsWithin),
        isShutdownLine);
}

bool contradictsOrderlyLeave(const NodeName &node, const QDateTime &left, const LogEvents &events)
{
    if (hasShutdownAround(left, events))
        return false;
    for (const LogEvent &event : eventsBetween(events, left - faultEndsMembershipWithin, left)) {
        if (event.machine == node && reportsFaultEffect(event, FaultEffect::NodeLoss))
            return true;
    }
    for (const LogEvent &event : eventsBetween(events, left, left + fenceFollowsDepartureWithin)) {
        if (event.kind == LogEventKind::Together || event.kind == LogEventKind::FenceOrdered)
            return false;
        if (event.node == node
            && (event.kind == LogEventKind::Fenced || event.kind == LogEventKind::FenceFailed))
            return true;
    }
    return false;
}
} // namespace Core
