// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/logs/separations.h"

#include "core/incidents/logs/nodestops.h"
#include "core/incidents/logs/shutdowns.h"
#include "core/model/facts/firstof.h"
#include "core/parse/logrules.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace Core
{
namespace
{
constexpr auto longestMembershipChange = 5min; // from a lost token to the new membership
constexpr auto simultaneousLosses = 15s;
constexpr auto lateFence = 30s;
constexpr auto fenceReportDelay = 10s; // from the power cut to its report
constexpr auto separationLead = 2min; // for the lines that explain a failure
constexpr auto unrelatedCrashAfter = 10min;
constexpr auto replicationNoticesWithin = 11s; // DRBD's default ping-int and ping-timeout
constexpr auto corosyncConsensus = 2s; // the value for corosync 1, whose log does not state it

// One node's report that its peer left the membership.
struct PeerLoss {
    LogEvent line;
    QDateTime lastSign;
    QDateTime left; // when the new membership formed
    bool clean = false;
};

struct RawSeparation {
    LogEvent opening;
    QList<PeerLoss> losses = {};
    QDateTime until = {};
    bool clean = false;
};

class SeparationScanner
{
public:
    SeparationScanner(const LogEvents &events, const LogContext &context)
        : m_events(events), m_context(context)
    {
    }
    void processLogEvent(const LogEvent &event);
    const QList<RawSeparation> &found() const { return m_found; }

private:
    struct Observer {
        bool hasPeer = false;
        std::optional<LogEvent> lostToken = {};
    };

    RawSeparation *current();
    void addLoss(const LogEvent &event);
    bool followsLateFence(const PeerLoss &loss) const;
    void reopenForPendingFence(const NodeName &node, const QDateTime &at);
    void markUnclean(const LogEvent &event);
    void addCrash(const LogEvent &event);

    const LogEvents &m_events;
    const LogContext &m_context;
    QMap<NodeName, Observer> m_observers;
    QList<RawSeparation> m_found;
    QDateTime m_lastFence;
    std::optional<LogEvent> m_pendingFence;
};

void SeparationScanner::processLogEvent(const LogEvent &event)
{
    Observer &observer = m_observers[event.machine];
    switch (event.kind) {
    case LogEventKind::TokenLost:
        observer.lostToken = event;
        break;
    case LogEventKind::PeerLeft:
    case LogEventKind::Alone:
        // A lone member is also listed at startup and when quorum changes.
        if (observer.hasPeer || observer.lostToken || event.kind == LogEventKind::PeerLeft)
            addLoss(event);
        observer = {};
        break;
    case LogEventKind::FenceRequested:
        m_pendingFence = event;
        [[fallthrough]];
    case LogEventKind::PeerFailed:
        markUnclean(event);
        break;
    case LogEventKind::Fenced:
        m_lastFence = event.at;
        [[fallthrough]];
    case LogEventKind::FenceFailed:
    case LogEventKind::FenceConfirmed:
    case LogEventKind::WatchdogFenced:
        m_pendingFence.reset();
        break;
    case LogEventKind::BootedAfterCrash:
        addCrash(event);
        [[fallthrough]];
    case LogEventKind::Booted:
    case LogEventKind::MembershipStarted:
        observer = {};
        break;
    case LogEventKind::Together:
        for (auto open = m_found.rbegin(); open != m_found.rend() && !open->until.isValid(); ++open)
            open->until = event.at;
        [[fallthrough]];
    case LogEventKind::StillTogether:
        observer = {.hasPeer = true};
        break;
    default:
        break;
    }
}

RawSeparation *SeparationScanner::current()
{
    return m_found.isEmpty() || m_found.last().until.isValid() ? nullptr : &m_found.last();
}

void SeparationScanner::addLoss(const LogEvent &event)
{
    PeerLoss loss{.line = event, .lastSign = event.at, .left = event.at, .clean = true};
    const std::optional<LogEvent> &token = m_observers[event.machine].lostToken;
    if (token && event.at - token->at <= longestMembershipChange) {
        const bool statesTimeout = token->duration > 0ms;
        loss = {.line = *token,
                .lastSign = statesTimeout
                    ? token->at - token->duration
                    : std::min(token->at, event.at - corosyncConsensus) - m_context.token,
                .left = event.at};
    } else if (!current()
               && contradictsOrderlyLeave(m_context.peerOf(event.machine), event.at, m_events)) {
        loss.lastSign = event.at - m_context.token;
        loss.clean = false;
    }
    if (!loss.clean)
        reopenForPendingFence(m_context.peerOf(event.machine), loss.lastSign);
    if (!current() && followsLateFence(loss))
        m_found.last().until = {};
    if (!current())
        m_found << RawSeparation{.opening = loss.line, .clean = loss.clean};
    current()->losses << loss;
}

// A fence that was under way when the node rejoined resets it again.
bool SeparationScanner::followsLateFence(const PeerLoss &loss) const
{
    if (m_found.isEmpty() || !m_lastFence.isValid() || m_lastFence < m_found.last().until)
        return false;
    return m_lastFence - m_found.last().until <= lateFence && m_lastFence <= loss.line.at
        && loss.lastSign - m_lastFence <= lateFence;
}

// Pacemaker carries out a fence even if the node has rejoined during its delay.
void SeparationScanner::reopenForPendingFence(const NodeName &node, const QDateTime &at)
{
    if (!m_pendingFence || m_pendingFence->node != node || m_context.fencesByWatchdog
        || m_found.isEmpty() || current())
        return;
    RawSeparation &last = m_found.last();
    const bool rejoinedMeanwhile
        = m_pendingFence->at <= last.until && last.until - m_pendingFence->at <= lateFence;
    if (rejoinedMeanwhile && at - m_pendingFence->at <= longestMembershipChange)
        last.until = {};
}

void SeparationScanner::markUnclean(const LogEvent &event)
{
    RawSeparation *open = current();
    if (!open || !open->clean || event.at - open->opening.at > longestMembershipChange)
        return;
    // Proxmox VE also recovers the guests of a node that was shut down through its fence state.
    if (m_context.fencesByWatchdog && event.kind == LogEventKind::FenceRequested
        && hasLeftOnRequest(event.node, open->opening.at, m_events))
        return;
    open->clean = false;
    open->losses.first().clean = false;
    open->losses.first().lastSign = open->opening.at - m_context.token;
}

// A crash of the remaining node is a new incident, unless fencing or the same cause explains it.
void SeparationScanner::addCrash(const LogEvent &event)
{
    reopenForPendingFence(event.machine, event.at);
    if (const RawSeparation *open = current(); open && !open->clean) {
        const bool wasLost = std::ranges::any_of(open->losses, [&event](const PeerLoss &loss) {
            return loss.line.machine != event.machine;
        });
        if (wasLost || event.at - event.duration <= open->opening.at + unrelatedCrashAfter)
            return;
    }
    m_found << RawSeparation{.opening = event};
}

NodeName loserOfPartition(const Separation &separation)
{
    for (const LogEventKind fenced : {LogEventKind::Fenced, LogEventKind::WatchdogFenced}) {
        if (const LogEvents fences = separation.eventsOf(fenced); !fences.isEmpty())
            return fences.first().node;
    }
    const LogEvents quorumLosses = separation.eventsOf(LogEventKind::QuorumLost);
    return quorumLosses.isEmpty() ? separation.node : quorumLosses.first().machine;
}

// The node's own log lines and the peer's DRBD can show that it ran longer than the token timeout
// suggests.
void refineLastSeenTime(Separation &separation, const QDateTime &noticed)
{
    for (const LogEvent &event : std::as_const(separation.events)) {
        if (separation.until.isValid() && event.at > separation.until)
            return;
        const QDateTime latestOrder
            = isManualFenceResult(event) ? noticed + fenceReportDelay / 2 : noticed;
        if (event.kind == LogEventKind::FenceOrdered && event.node == separation.node
            && event.at <= latestOrder)
            separation.from = std::max(separation.from, event.at - fenceReportDelay);
        if (event.machine != separation.node) {
            if (event.kind == LogEventKind::ReplicationLost && event.at <= noticed)
                separation.from = std::max(separation.from, event.at - replicationNoticesWithin);
            continue;
        }
        if (event.at <= separation.from)
            continue;
        if (isNodeRestart(event) || event.kind == LogEventKind::Alone
            || event.kind == LogEventKind::Together)
            return;
        if (event.at >= noticed) {
            separation.kind = SeparationKind::Unresponsive;
            return;
        }
        separation.from = event.at;
    }
}

void describeUnplannedLoss(Separation &separation, const QList<PeerLoss> &losses)
{
    const PeerLoss &first = losses.first();
    // A membership can split without a lost token, but an orderly departure is never fenced.
    const LogEvents requests = separation.eventsOf(LogEventKind::FenceRequested);
    const bool isReporterFenced
        = firstWith(requests, &LogEvent::node, first.line.machine) != nullptr;
    const bool mutual = std::ranges::any_of(losses, [&](const PeerLoss &other) {
        if (other.line.machine == first.line.machine)
            return false;
        if (other.clean) // without a lost token, only the new memberships are comparable
            return isReporterFenced && other.left - first.left <= simultaneousLosses;
        return std::chrono::abs(other.lastSign - first.lastSign) <= simultaneousLosses;
    });
    if (mutual) {
        separation.kind = SeparationKind::Partition;
        separation.node = loserOfPartition(separation);
    } else {
        refineLastSeenTime(separation, first.line.at);
    }
}

// A node that survives its fence, as with fence_scsi, stops its cluster services cleanly.
void describeOrderlyLeave(Separation &separation, const LogEvents &events,
                          const QDateTime &notBefore)
{
    const QDateTime left = separation.opening.at;
    const LogEvents recent = eventsBetween(events, std::max(notBefore, left - lateFence), left);
    const LogEvent *notice = firstWith(recent, &LogEvent::kind, LogEventKind::OwnFenceReported);
    if (!notice || notice->machine != separation.node) {
        separation.from = startOfShutdown(separation, events, notBefore);
        return;
    }
    const LogEvent *fence = firstWith(recent, &LogEvent::kind, LogEventKind::Fenced);
    separation.kind = SeparationKind::Unresponsive;
    separation.from = fence ? std::min(fence->at, notice->at) : notice->at;
}

// Older releases of corosync log a split without a lost token like an orderly departure.
bool isSplitWithoutShutdown(const RawSeparation &raw, const LogEvents &events)
{
    const bool isMutual = std::ranges::any_of(raw.losses, [&raw](const PeerLoss &loss) {
        return loss.line.machine != raw.opening.machine
            && loss.left - raw.opening.at <= simultaneousLosses;
    });
    return isMutual && !hasShutdownAround(raw.opening.at, events);
}

Separation initialSeparation(const RawSeparation &raw, const LogContext &context)
{
    Separation separation{.opening = raw.opening, .until = raw.until};
    if (raw.losses.isEmpty()) {
        separation.kind = SeparationKind::Crash;
        separation.node = raw.opening.machine;
        separation.from = raw.opening.at - raw.opening.duration;
    } else {
        separation.kind = raw.clean ? SeparationKind::Planned : SeparationKind::Silent;
        separation.node = context.peerOf(raw.losses.first().line.machine);
        separation.from = raw.losses.first().lastSign;
    }
    return separation;
}
} // namespace

bool Separation::covers(const QDateTime &time, std::chrono::seconds before,
                        std::chrono::seconds after) const
{
    return time >= from - before && (!until.isValid() || time <= until + after);
}

const LogEvent *Separation::statedFenceReason() const
{
    return firstOf(events, [this](const LogEvent &event) {
        return event.kind == LogEventKind::FenceDecided && event.node == node
            && event.at <= opening.at && !event.detail.contains(u"no longer part of the cluster")
            && !event.detail.contains(u"node is unclean")
            && !event.detail.contains(u"expectedly down")
            && !event.detail.contains(u"has not been seen");
    });
}

bool Separation::hitsBothNodes(LogEventKind eventKind) const
{
    const LogEvents found = eventsOf(eventKind);
    return std::ranges::any_of(
        found, [&found](const LogEvent &event) { return event.machine != found.first().machine; });
}

LogEvents Separation::eventsOf(LogEventKind eventKind) const
{
    LogEvents found;
    for (const LogEvent &event : events) {
        if (event.kind == eventKind && covers(event.at, 0s, 0s))
            found << event;
    }
    return found;
}

QList<Separation> separationsIn(const LogEvents &events, const LogContext &context)
{
    SeparationScanner scanner(events, context);
    for (const LogEvent &event : events)
        scanner.processLogEvent(event);
    const QList<RawSeparation> &found = scanner.found();

    QList<Separation> separations;
    QDateTime lastRejoin;
    for (qsizetype i = 0; i < found.size(); ++i) {
        Separation separation = initialSeparation(found[i], context);
        if (separation.kind == SeparationKind::Planned && isSplitWithoutShutdown(found[i], events))
            separation.kind = SeparationKind::Partition;
        if (separation.kind == SeparationKind::Planned)
            describeOrderlyLeave(separation, events, lastRejoin);
        separation.from = std::max(separation.from, lastRejoin);
        QDateTime end = separation.until.isValid() ? separation.until + recoveryAfterRejoin
                                                   : events.last().at;
        if (i + 1 < found.size())
            end = std::min(
                end,
                std::max(separation.opening.at, initialSeparation(found[i + 1], context).from));
        separation.events = eventsBetween(
            events, std::max(lastRejoin.addMSecs(1), separation.from - separationLead), end);
        if (separation.kind == SeparationKind::Silent) {
            describeUnplannedLoss(separation, found[i].losses);
            separation.shutdown = unfinishedShutdownOf(separation, events, lastRejoin);
        } else if (separation.kind == SeparationKind::Partition) {
            separation.node = loserOfPartition(separation);
        }
        separation.stops = nodeStopsIn(separation, context);
        if (i + 1 < found.size() && found[i + 1].until != separation.until)
            lastRejoin = separation.until;
        separations << separation;
    }
    return separations;
}
} // namespace Core
