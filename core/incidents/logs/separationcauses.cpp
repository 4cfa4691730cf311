// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/logs/separationcauses.h"

#include "core/model/facts/firstof.h"
#include "core/parse/logrules.h"
#include "core/parse/statedfaults.h"

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto fenceAgentTimeout = 12s; // a BMC that refuses a request does so much sooner
constexpr auto hardwareEventMargin = 30s;
constexpr auto loggedWithLossWithin = 15s;

// A BMC that lost power with its node records that only when the power returns.
const LogEvent *hardwareEvent(const Separation &separation)
{
    return firstOf(separation.events, [&separation](const LogEvent &event) {
        if (event.machine != separation.node)
            return false;
        if (event.kind == LogEventKind::PowerLost)
            return !separation.until.isValid() || event.at <= separation.until;
        return event.kind == LogEventKind::HardwareFault
            && event.at <= separation.opening.at + hardwareEventMargin;
    });
}

const LogEvent *failedStopBefore(const Separation &separation)
{
    return firstOf(separation.events, [&separation](const LogEvent &event) {
        return event.kind == LogEventKind::GuestStopFailed && event.machine == separation.node
            && event.at <= separation.opening.at;
    });
}

std::optional<LoggedCause> causeByScheduler(const Separation &separation)
{
    const LogEvent *decision = separation.statedFenceReason();
    if (!decision)
        return std::nullopt;
    const QString node = separation.node.text();
    const LogEvent *failedStop = failedStopBefore(separation);
    if (failedStop)
        return LoggedCause{
            Message::tr("%1 failed to stop on %2, so Pacemaker decided to fence the node.",
                        {failedStop->subject, node}),
            {*failedStop, *decision},
            true};
    return LoggedCause{Message::tr("Pacemaker decided to fence %1: %2.", {node, decision->detail}),
                       {*decision},
                       true};
}

// Without the scheduler's decision, only the order of the two lines is known.
std::optional<LoggedCause> causeByFailedStop(const Separation &separation)
{
    const LogEvent *failedStop = failedStopBefore(separation);
    const LogEvent *fence = firstOf(separation.events, [&separation](const LogEvent &event) {
        return event.kind == LogEventKind::Fenced && event.node == separation.node;
    });
    if (!failedStop || !fence || fence->at < failedStop->at || fence->at > separation.opening.at)
        return std::nullopt;
    return LoggedCause{Message::tr("%1 failed to stop on %2, and the node was then fenced.",
                                   {failedStop->subject, separation.node.text()}),
                       {*failedStop, *fence}};
}

std::optional<LoggedCause> causeByFenceHandler(const Separation &separation)
{
    const LogEvent *handler = firstOf(separation.events, [&separation](const LogEvent &event) {
        return event.machine != separation.node
            && reportsFaultEffect(event, FaultEffect::FenceHandler);
    });
    const LogEvent *fence = firstOf(separation.events, [&separation](const LogEvent &event) {
        return (event.kind == LogEventKind::Fenced || event.kind == LogEventKind::FenceRequested)
            && event.node == separation.node;
    });
    if (!handler || !fence || fence->at < handler->at || fence->at >= separation.opening.at)
        return std::nullopt;
    // The log gives no reason: the node may have failed, or only the replication link.
    return LoggedCause{
        Message::tr("DRBD on %1 lost its connection to %2, and ran its fence handler.",
                    {handler->machine.text(), separation.node.text()}),
        {*handler, *fence}};
}

// Corosync can report a pause only when it is over.
std::optional<LoggedCause> causeByStall(const Separation &separation)
{
    const LogEvent *stall = firstOf(separation.events, [&separation](const LogEvent &event) {
        return event.kind == LogEventKind::Stalled && event.at >= separation.from
            && event.at - event.duration <= separation.opening.at;
    });
    if (!stall || separation.kind == SeparationKind::Crash
        || (separation.kind == SeparationKind::Silent && stall->machine != separation.node))
        return std::nullopt;
    return LoggedCause{
        Message::tr(
            "Corosync on %1 was not scheduled for %2, and the nodes lost contact.",
            {stall->machine.text(),
             std::chrono::milliseconds(std::chrono::round<std::chrono::seconds>(stall->duration))}),
        {*stall, separation.opening},
        true};
}

std::optional<LoggedCause> causeByWatchdog(const Separation &separation)
{
    const LogEvent *expiry = firstOf(separation.events, [&separation](const LogEvent &event) {
        return event.kind == LogEventKind::WatchdogExpired && event.machine == separation.node
            && event.at <= separation.opening.at;
    });
    if (!expiry)
        return std::nullopt;
    return LoggedCause{
        Message::tr("The watchdog of %1 expired, which resets the node.", {separation.node.text()}),
        {*expiry, separation.opening},
        true};
}

// A link also goes down when the node at its other end dies, so both nodes must have been running.
std::optional<LoggedCause> causeByInterface(const Separation &separation)
{
    const LogEvent *loss = firstOf(separation.events, [&separation](const LogEvent &event) {
        return event.kind == LogEventKind::InterfaceDown
            && event.at >= separation.from - loggedWithLossWithin
            && event.at <= separation.opening.at
            && (separation.kind == SeparationKind::Partition
                || (separation.kind == SeparationKind::Unresponsive
                    && event.machine == separation.node));
    });
    if (!loss)
        return std::nullopt;
    return LoggedCause{Message::tr("The link of %1 on %2 went down, and the nodes lost contact.",
                                   {loss->detail, loss->machine.text()}),
                       {*loss, separation.opening},
                       true};
}

LoggedCause observedShutdownCause(const Separation &separation, const LogEvent &shutdown)
{
    const QString node = separation.node.text();
    return {shutdown.kind == LogEventKind::ShutdownRequested
                ? Message::tr("%1 was lost after a request to shut it down.", {node})
                : Message::tr("The cluster service of %1 was stopped, and the other node treated "
                              "that as a failure.",
                              {node}),
            {shutdown, separation.opening}};
}

LoggedCause observedSeparationCause(const Separation &separation)
{
    const QString node = separation.node.text();
    const LogEvent &opening = separation.opening;
    if (separation.kind == SeparationKind::Partition) {
        const LogEvents losses = separation.eventsOf(LogEventKind::TokenLost).mid(0, 2);
        return {Message::tr("The nodes lost contact while both were running."),
                losses.isEmpty() ? LogEvents{opening} : losses};
    }
    if (separation.shutdown && !hardwareEvent(separation))
        return observedShutdownCause(separation, *separation.shutdown);
    if (separation.kind == SeparationKind::Unresponsive)
        return {Message::tr("%1 dropped out of the cluster, although it kept running.", {node}),
                {opening}};
    if (const LogEvent *event = hardwareEvent(separation)) {
        return {event->kind == LogEventKind::PowerLost
                    ? Message::tr("%1 lost power.", {node})
                    : Message::tr("The BMC of %1 recorded a hardware event.", {node}),
                {*event, opening},
                true};
    }
    if (separation.kind == SeparationKind::Silent)
        return {Message::tr("%1 stopped responding without a shutdown.", {node}), {opening}};
    if (const LogEvent *other = peerCrashEvent(separation))
        return {Message::tr("Both nodes restarted without a shutdown."), {opening, *other}};
    return {Message::tr("%1 restarted without a shutdown.", {node}), {opening}};
}

// The fault is reported next to the cause, because the two are related only by time.
LoggedCause withStatedFault(const Separation &separation, const LoggedCause &observation)
{
    const LogEvent *fault = underlyingFault(separation);
    if (!fault)
        return observation;
    return {Message::tr("%1 %2",
                        {MessageList{faultDescriptionOf(*fault)}, MessageList{observation.text}}),
            LogEvents{*fault} + observation.evidence, true};
}

// Fence agents report these errors both for a wrong password and for a device without power.
bool isVagueAgentError(const QString &error)
{
    return error.isEmpty() || error.contains(u"Unable to obtain correct plug status")
        || error.contains(u"Connection timed out");
}
} // namespace

const LogEvent *underlyingFault(const Separation &separation)
{
    return firstOf(separation.events, [&separation](const LogEvent &event) {
        if (event.machine != separation.node && separation.kind != SeparationKind::Partition)
            return false;
        // A later fault can be a result of the separation, or part of the next boot.
        if (event.at > separation.opening.at)
            return false;
        return reportsFaultEffect(event, FaultEffect::Shutdown)
            || (separation.kind != SeparationKind::Planned
                && reportsFaultEffect(event, FaultEffect::NodeLoss));
    });
}

const LogEvent *peerCrashEvent(const Separation &separation)
{
    return firstOf(separation.events, [&separation](const LogEvent &event) {
        return event.kind == LogEventKind::BootedAfterCrash && event.machine != separation.node
            && separation.covers(event.at, 0s, 0s);
    });
}

const LogEvent *manualFenceEvent(const Separation &separation)
{
    return firstOf(separation.events, [&separation](const LogEvent &event) {
        // A result is logged once the power is back on, possibly just after a short token timeout.
        const qint64 secondsLate = isManualFenceResult(event) ? 5 : 0;
        return event.kind == LogEventKind::FenceOrdered && event.node == separation.node
            && event.at <= separation.opening.at.addSecs(secondsLate);
    });
}

LoggedCause causeOfSeparation(const Separation &separation)
{
    const QString node = separation.node.text();
    if (separation.kind == SeparationKind::Planned)
        return withStatedFault(separation,
                               {Message::tr("%1 left the cluster in an orderly shutdown.", {node}),
                                {separation.opening}});
    const LogEvent *order = manualFenceEvent(separation);
    if (order && separation.kind != SeparationKind::Partition)
        return {
            Message::tr("An administrator fenced %1.", {node}), {*order, separation.opening}, true};
    for (const auto rule : {causeByScheduler, causeByWatchdog, causeByStall, causeByInterface,
                            causeByFailedStop, causeByFenceHandler}) {
        if (const std::optional<LoggedCause> cause = rule(separation))
            return withStatedFault(separation, *cause);
    }
    return withStatedFault(separation, observedSeparationCause(separation));
}

LoggedCause reasonForFence(const Separation &separation)
{
    return causeByScheduler(separation).value_or(LoggedCause());
}

LoggedCause causeOfFencingFailure(const Separation &separation, const LogEvent &failure)
{
    if (failure.detail.contains(u"No fence device") || failure.detail.contains(u"No such device"))
        return {Message::tr("No fence device was available for %1.", {failure.node.text()}),
                {failure},
                true};
    LogEvents evidence;
    QDateTime began;
    for (const LogEvent &event : separation.events) {
        if (event.machine != failure.machine || event.at < separation.from)
            continue;
        if (event.kind == LogEventKind::FenceRequested || event.kind == LogEventKind::FenceDelayed)
            began = event.at + event.duration;
        const bool isError = event.kind == LogEventKind::FenceAgentError
            || event.kind == LogEventKind::FenceFailed;
        if (isError && began.isValid()) {
            evidence << event;
            break;
        }
    }
    if (evidence.isEmpty())
        return {Message::tr("The fence did not succeed."), {failure}};
    const bool timedOut = evidence.first().at - began >= fenceAgentTimeout;
    if (evidence.first().kind != LogEventKind::FenceFailed) {
        evidence << failure;
        if (const QString error = evidence.first().detail; !isVagueAgentError(error))
            return {Message::tr("The fence agent reported: %1", {error}), evidence, true};
    }
    return {timedOut ? Message::tr("The fence agent failed after a delay, which suggests that the "
                                   "device did not respond.")
                     : Message::tr("The fence agent failed at once."),
            evidence};
}

LoggedCause causeOfLateReturn(const Separation &separation)
{
    const LogEvents notices = separation.eventsOf(LogEventKind::OwnFenceReported);
    if (notices.isEmpty())
        return {};
    if (notices.first().at <= separation.opening.at)
        return {
            Message::tr("%1 was still running after its fence, and stopped its cluster services.",
                        {notices.first().machine.text()}),
            {notices.first()}};
    return {Message::tr("%1 learned of its own fence only after it had rejoined, and stopped its "
                        "cluster services.",
                        {notices.first().machine.text()}),
            {notices.first()}};
}
} // namespace Core
