// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/logs/normalizedlog.h"

#include "core/incidents/logs/nodestops.h"
#include "core/incidents/logs/quorumnodelog.h"
#include "core/incidents/logs/shutdowns.h"
#include "core/parse/logrules.h"
#include "core/parse/statedfaults.h"

#include <QHash>

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto longestStartTask = 2min;
constexpr auto corosyncUnloadsWithin = 30s;
constexpr auto loggedWithVoteLoss = 2s;
constexpr auto maxFenceHandlerTime = 60s;
constexpr auto loggerStopsLastWithin = 5min;
constexpr auto secondReportWithin = 60s;

// A log may use the short or the fully qualified name.
NodeName resolveLoggedName(const NodeName &logged, const QList<NodeName> &machines)
{
    for (const NodeName &machine : machines) {
        if (machine.text().section(u'.', 0, 0) == logged.text().section(u'.', 0, 0))
            return machines.contains(logged) ? logged : machine;
    }
    return {};
}

bool isFenceResultReportedTwice(const LogEvent &result, const LogEvents &events)
{
    const LogEvents around
        = eventsBetween(events, result.at - secondReportWithin, result.at + secondReportWithin);
    return std::ranges::any_of(around, [&result](const LogEvent &other) {
        const bool isResult = other.kind == LogEventKind::Fenced
            || other.kind == LogEventKind::FenceFailed
            || other.kind == LogEventKind::FenceConfirmed;
        return other.kind == LogEventKind::OwnFenceReported
            || (isResult && other.node == result.node && !isFencerResult(other));
    });
}

// Several programs report the same failure or fence. The less informative report is kept only if
// there is no other.
void dropDuplicateReports(LogEvents &events)
{
    QHash<QString, QDateTime> firstFailures;
    for (const LogEvent &event : std::as_const(events)) {
        if (isFailedOperation(event) && !firstFailures.contains(event.subject))
            firstFailures.insert(event.subject, event.at);
    }
    LogEvents kept;
    for (const LogEvent &event : std::as_const(events)) {
        const QDateTime failed = firstFailures.value(event.subject);
        const bool isReminder = failed.isValid() && failed <= event.at + secondReportWithin
            && reportsFaultEffect(event, FaultEffect::Reminder);
        if (!isReminder && !(isFencerResult(event) && isFenceResultReportedTwice(event, events)))
            kept << event;
    }
    events = kept;
}

// Pacemaker also logs fence devices and other resources, of which only the failures and the
// later starts matter. A numbered guest may be deleted by now.
void dropOtherResources(LogEvents &events, const LogContext &context)
{
    LogEvents kept;
    QSet<QString> failed;
    for (const LogEvent &event : std::as_const(events)) {
        if (isFailedOperation(event))
            failed << event.subject;
        const bool mayRecover
            = event.kind == LogEventKind::GuestStarted && failed.contains(event.subject);
        if (!isGuestEvent(event) || isFailedOperation(event) || mayRecover
            || context.isGuest(event.subject))
            kept << event;
    }
    events = kept;
}

// DRBD may call the nodes by other names than the cluster does, so an unknown name proves nothing.
void dropThirdDrbdPeers(LogEvents &events, const LogContext &context)
{
    QMap<NodeName, QSet<NodeName>> reporters; // by peer
    bool usesNodeNames = false;
    for (const LogEvent &event : std::as_const(events)) {
        if (!isReplicationEvent(event) || event.node.isEmpty())
            continue;
        reporters[event.node] << event.machine;
        usesNodeNames = usesNodeNames || !resolveLoggedName(event.node, context.nodes).isEmpty();
    }
    events.removeIf([&](const LogEvent &event) {
        if (!isReplicationEvent(event) || event.node.isEmpty()
            || !resolveLoggedName(event.node, context.nodes).isEmpty())
            return false;
        return usesNodeNames || reporters.value(event.node).size() > 1
            || !resolveLoggedName(event.node, context.otherMachines).isEmpty();
    });
}

// The first later event within `time` that passes the test; null if there is none.
template <typename Test>
const LogEvent *findFollowingEvent(const LogEvents &events, qsizetype index,
                                   std::chrono::seconds time, Test test)
{
    for (qsizetype next = index + 1;
         next < events.size() && events[next].at - events[index].at <= time; ++next) {
        if (events[next].machine == events[index].machine && test(events[next]))
            return &events[next];
    }
    return nullptr;
}

// Corosync reports a requested shutdown on every member, by a node id that may since have changed.
NodeName nodeShutDownBy(const LogEvents &events, qsizetype index, const LogContext &context)
{
    const LogEvent &request = events[index];
    const auto isStop
        = [](const LogEvent &event) { return event.kind == LogEventKind::MembershipStopped; };
    const bool isOwn = request.program != u"corosync"
        || findFollowingEvent(events, index, corosyncUnloadsWithin, isStop);
    return isOwn ? request.machine : context.peerOf(request.machine);
}

// Pacemaker also names remote nodes and bundles, which must not be mistaken for the peer.
void resolveNames(LogEvents &events, const LogContext &context)
{
    const bool usesNodeNames = std::ranges::any_of(events, [&context](const LogEvent &event) {
        return !event.node.isEmpty() && !isReplicationEvent(event)
            && !resolveLoggedName(event.node, context.nodes).isEmpty();
    });
    for (qsizetype index = 0; index < events.size(); ++index) {
        LogEvent &event = events[index];
        if (!event.node.isEmpty()) {
            const NodeName known = resolveLoggedName(event.node, context.nodes);
            if (!known.isEmpty())
                event.node = known;
            else if (!usesNodeNames || isReplicationEvent(event))
                event.node = context.peerOf(event.machine);
        } else if (event.kind == LogEventKind::ShutdownRequested) {
            event.node = nodeShutDownBy(events, index, context);
        }
        if (isReplicationEvent(event) || isDiskEvent(event) || event.kind == LogEventKind::Fault)
            event.subject = context.drbdResources.value(event.subject, event.subject);
    }
    // A deleted resource never reconnects.
    const QStringList resources = context.drbdResources.values();
    events.removeIf([&resources](const LogEvent &event) {
        return (isReplicationEvent(event) || isDiskEvent(event)) && !resources.isEmpty()
            && !resources.contains(event.subject);
    });
}

// Proxmox VE logs a start when its task begins, and its failure when the task ends.
void dropFailedStarts(LogEvents &events)
{
    LogEvents kept;
    for (qsizetype index = 0; index < events.size(); ++index) {
        const LogEvent &event = events.at(index);
        const auto isNextOfGuest = [&event](const LogEvent &later) {
            return isGuestEvent(later) && later.subject == event.subject;
        };
        const bool isTask
            = event.kind == LogEventKind::GuestStarted && event.text.contains(u"starting task");
        const LogEvent *next
            = isTask ? findFollowingEvent(events, index, longestStartTask, isNextOfGuest) : nullptr;
        if (!next || next->kind != LogEventKind::GuestStartFailed)
            kept << event;
    }
    events = kept;
}

// DRBD's fence handlers run the same commands as an administrator. When an administrator fences a
// node, the handler also runs, and a second fence follows.
void markFencesByDrbd(LogEvents &events)
{
    QMap<NodeName, QDateTime> handlers;
    for (const LogEvent &event : events) {
        if (!reportsFaultEffect(event, FaultEffect::FenceHandler))
            continue;
        if (const QDateTime earlier = handlers.value(event.machine);
            earlier.isValid() && event.at - earlier <= maxFenceHandlerTime)
            continue;
        handlers.insert(event.machine, event.at);
        LogEvent *last = nullptr;
        for (auto later = std::ranges::lower_bound(events, event.at, std::less(), &LogEvent::at);
             later != events.end() && later->at - event.at <= maxFenceHandlerTime; ++later) {
            if (later->kind == LogEventKind::FenceOrdered && later->machine == event.machine)
                last = &*later;
        }
        if (last)
            last->kind
                = isManualFenceResult(*last) ? LogEventKind::Fenced : LogEventKind::FenceRequested;
    }
}

// Turns each boot that no clean shutdown preceded into BootedAfterCrash.
void markCrashes(LogEvents &events)
{
    struct BootSession {
        const LogEvent *last = nullptr;
        bool stopped = false; // the cluster service is not running
        QDateTime loggingStopped = {};
    };
    QMap<NodeName, BootSession> bootSessions;
    for (LogEvent &event : events) {
        BootSession &bootSession = bootSessions[event.machine];
        if (event.kind == LogEventKind::Booted) {
            // The system logger also stops when it is upgraded.
            const bool halted = bootSession.last && bootSession.loggingStopped.isValid()
                && bootSession.last->at - bootSession.loggingStopped <= loggerStopsLastWithin;
            if (bootSession.last && !bootSession.stopped && !halted
                && !hasLeftOnRequest(event.machine, bootSession.last->at, events)) {
                const bool isLastLine = bootSession.last->kind == LogEventKind::Alive
                    || event.at - bootSession.last->at <= 1h;
                event.kind = LogEventKind::BootedAfterCrash;
                event.duration = isLastLine ? event.at - bootSession.last->at : 0ms;
            }
            bootSession = {.stopped = true};
        } else if (event.kind == LogEventKind::MembershipStarted
                   || event.kind == LogEventKind::Together) {
            bootSession = {};
        } else if (event.kind == LogEventKind::MembershipStopped) {
            bootSession.stopped = true;
        } else if (event.kind == LogEventKind::LoggingStopped) {
            bootSession.loggingStopped = event.at;
        }
        bootSession.last = &event;
    }
}

// A list of members without a change means that the votes changed. After the loss of the quorum
// disk, that is the only trace of its return.
void markRepeatedMembers(LogEvents &events)
{
    QMap<NodeName, LogEventKind> lastChanges;
    QMap<NodeName, QDateTime> diskLosses;
    for (LogEvent &event : events) {
        const bool listsMembers
            = event.kind == LogEventKind::Alone || event.kind == LogEventKind::Together;
        const QDateTime diskLost = diskLosses.value(event.machine);
        if (listsMembers && lastChanges.value(event.machine) == event.kind) {
            if (diskLost.isValid() && event.at - diskLost > loggedWithVoteLoss)
                event.kind = LogEventKind::QuorumDiskBack;
            else if (event.kind == LogEventKind::Together)
                event.kind = LogEventKind::StillTogether;
        } else if (listsMembers || isNodeRestart(event)) {
            lastChanges.insert(event.machine, event.kind);
        } else if (event.kind == LogEventKind::PeerLeft) {
            lastChanges.remove(event.machine);
        }
        if (event.kind == LogEventKind::QuorumDiskLost)
            diskLosses.insert(event.machine, event.at);
        else if (event.kind == LogEventKind::QuorumDiskBack || isNodeRestart(event))
            diskLosses.remove(event.machine);
    }
}

// Votequorum reports the loss of a QDevice in the same words as that of a quorum disk.
void describeQdeviceVotes(LogEvents &events)
{
    bool isQdevice = false;
    for (LogEvent &event : events) {
        if (event.kind == LogEventKind::QuorumDiskLost)
            isQdevice = event.text.contains(u"[VOTEQ");
        if (isQdevice && event.kind == LogEventKind::QuorumDiskLost)
            event.meaning = Message::tr("%1 lost the QDevice vote", {event.machine.text()});
        else if (isQdevice && event.kind == LogEventKind::QuorumDiskBack)
            event.meaning = Message::tr("%1 regained the QDevice vote", {event.machine.text()});
    }
}
} // namespace

void normalizeLog(LogEvents &events, const LogContext &context)
{
    std::ranges::stable_sort(events, std::less(), &LogEvent::at);
    dropDuplicateReports(events);
    dropOtherResources(events, context);
    dropThirdDrbdPeers(events, context);
    if (context.quorumNode)
        reduceMembershipToPair(events, *context.quorumNode);
    resolveNames(events, context);
    dropFailedStarts(events);
    markFencesByDrbd(events);
    markCrashes(events);
    markRepeatedMembers(events);
    describeQdeviceVotes(events);
    if (context.quorumNode)
        addQuorumNodeVotes(events, *context.quorumNode);
}
} // namespace Core
