// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/message.h"

namespace Core
{
// The meaning of a log line, independent of the program that wrote it.
enum class LogEventKind : quint8 {
    Alive, // any line; only its time is known
    Fault, // a fault that changes no cluster state; see parse/statedfaults.h
    Symptom, // a failure that no rule recognizes; see parse/symptoms.h
    Booted,
    BootedAfterCrash, // derived from Booted; `duration` is the time since the last line
    LoggingStopped,
    ShutdownRequested, // for `node`, or else for the reporting machine

    MembershipStarted,
    MembershipStopped,
    LinkDown,
    InterfaceDown, // `detail` is its name
    Stalled, // corosync did not run for `duration`
    TokenLost, // `duration` is the token timeout, if the line has it
    PeerLeft,
    PeerFailed, // the peer left without announcing it
    Alone, // the membership has one node
    Together,
    StillTogether, // derived from Together; corosync lists the members whenever the votes change

    QuorumLost,
    QuorumRegained,
    QuorumServerFailed, // repeated for as long as the server is unreachable
    QuorumDiskLost,
    QuorumDiskBack,

    FenceDecided, // decided by the scheduler, for the reason in `detail`
    FenceOrdered, // requested by a user
    FenceRequested,
    FenceDelayed, // delayed by `duration`
    FenceAgentError,
    FenceFailed,
    Fenced,
    FenceConfirmed, // confirmed manually by a user
    OwnFenceReported, // the node learned of its own fencing after it rejoined
    WatchdogExpired,
    WatchdogFenced, // the peer's watchdog must have reset it by now

    // Not guest events, because they say nothing about where a guest runs.
    GuestCreated, // or added to HA
    ResourceProbed, // Pacemaker does so for a new resource, and when it starts on a node

    GuestStranded, // the guest was on the lost peer
    GuestStartRequested, // the guest had been stopped on request
    GuestStarting, // the HA manager found the guest stopped
    GuestStarted,
    GuestStartFailed,
    GuestStopped,
    GuestStopFailed,
    GuestFailed,
    GuestMigrating,
    GuestMigrated, // migrated to `node`, or else to the peer

    ReplicationLost,
    ReplicationDisconnected, // disconnected on request
    ReplicationConnected,
    SplitBrain,
    SplitBrainResolved,
    DiskFailed,
    DiskUpToDate,

    ReplicaJobFailed, // `subject` is the guest

    PowerLost, // reported by a BMC
    HardwareFault,
};

struct LogEvent {
    LogEventKind kind = LogEventKind::Alive;
    QDateTime at = {}; // UTC, by the workstation's clock
    QDateTime written = {}; // UTC, by the clock of `machine`
    NodeName machine = {};
    QString program = {};
    QString text = {}; // untrusted
    NodeName node = {}; // the node that the line names
    QString subject = {}; // a guest's id or resource name, or a DRBD resource or device
    std::chrono::milliseconds duration{0};
    bool afterRepeats = false; // similar lines before this one were omitted
    QString detail = {}; // the reason that the line states; untrusted
    Message meaning = {}; // describes a BMC event, or replaces the default text of its kind
};
using LogEvents = QList<LogEvent>; // oldest first

inline bool isGuestEvent(const LogEvent &event)
{
    return event.kind >= LogEventKind::GuestStranded && event.kind <= LogEventKind::GuestMigrated;
}

inline bool isFailedOperation(const LogEvent &event)
{
    return event.kind == LogEventKind::GuestFailed || event.kind == LogEventKind::GuestStartFailed
        || event.kind == LogEventKind::GuestStopFailed;
}

inline bool isDiskEvent(const LogEvent &event)
{
    return event.kind == LogEventKind::DiskFailed || event.kind == LogEventKind::DiskUpToDate;
}

inline bool isReplicationEvent(const LogEvent &event)
{
    return event.kind >= LogEventKind::ReplicationLost
        && event.kind <= LogEventKind::SplitBrainResolved;
}
} // namespace Core
