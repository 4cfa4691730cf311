// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidenttopology.h"
#include "core/model/health/verdict.h"

#include <QMap>

#include <chrono>
#include <optional>

// Everything that is known about one incident. All times are UTC by the workstation's clock.
namespace Core
{
enum class IncidentType : quint8 {
    NodeFailure,
    FencingFailure,
    FenceLoop,
    QuorumLost,
    QuorumServerLost,
    SplitBrain,
    ReplicationLost,
    GuestFailure,
    GuestRunsTwice,
    FailoverNotReady, // for a reason that no other open incident explains
    ClusterUnreachable,
    Maintenance,
    Problem // any other problem without a known cause
};

enum class IncidentOrigin : quint8 {
    Observed, // from snapshots, while it happened
    Logs, // reconstructed afterwards
    Watcher // received from `binomectl watch`
};

enum class TimeBasis : quint8 { Measured, Inferred };
enum class Actor : quint8 { Cluster, Hardware, Person };

struct TimelineEntry {
    QDateTime at;
    TimeBasis basis = TimeBasis::Measured;
    Actor actor = Actor::Cluster;
    Message text;
    QString source = {}; // the program, log or user that reported it
    QString machine = {}; // where it was reported
    QString quote = {}; // the log line or output, as untrusted text
    QStringList commands = {}; // the commands of a user's action, as shown in its plan
    friend bool operator==(const TimelineEntry &, const TimelineEntry &) = default;
};

struct IncidentOutage {
    QString guest; // as returned by shortGuestName(); use guestTitle() for display
    QDateTime from;
    // Invalid while the outage lasts, or if the incident ended and the end of the outage is
    // unknown.
    QDateTime until = {};
    TimeBasis fromBasis = TimeBasis::Measured;
    TimeBasis untilBasis = TimeBasis::Measured;
    std::optional<std::chrono::milliseconds> predicted = {}; // at most
    std::optional<std::chrono::milliseconds> predictedLeast = {}; // unset in records of 1.0
    // The time of the ZFS replica that the guest restarted on. Invalid if there is none or it is
    // unknown.
    QDateTime replicaAt = {};
    // When the guest's node lost contact but kept running. The guest may have been unreachable from
    // then on, before `from`.
    QDateTime cutOffAt = {};

    bool mayHaveBegunEarlier() const { return cutOffAt.isValid() && cutOffAt < from; }
    friend bool operator==(const IncidentOutage &, const IncidentOutage &) = default;
};

enum class DataLoss : quint8 { Unknown, None, Some };

struct IncidentNote {
    QDateTime at;
    QString author;
    QString text = {}; // may be empty in an acknowledgement
    friend bool operator==(const IncidentNote &, const IncidentNote &) = default;
};

struct IncidentRecord {
    QString id; // unique within a cluster, and never changes; letters, digits and hyphens
    IncidentType type = IncidentType::NodeFailure;
    QString subject = {}; // the node, DRBD resource or guest concerned; empty for the cluster
    IncidentOrigin origin = IncidentOrigin::Observed;
    VerdictState severity = VerdictState::Warning; // the worst so far
    bool planned = false;
    QDateTime from = {};
    QDateTime until = {}; // invalid if ongoing
    Message title = {};
    Message cause = {}; // the likely cause; empty if unknown
    QList<TimelineEntry> causeEvidence = {};
    QList<IncidentOutage> outages = {};
    DataLoss dataLoss = DataLoss::Unknown;
    Message dataLossDetail = {};
    QList<TimelineEntry> timeline = {}; // oldest first
    QList<IncidentNote> notes = {};
    std::optional<IncidentNote> acknowledgement = {};
    IncidentTopology before = {};
    IncidentTopology during = {};
    IncidentTopology after = {};
    QStringList problems = {}; // problem ids; empty in older records
    QStringList guests = {}; // the affected guests, including those without an outage
    Message nextStep = {};
    bool causeIsStated = false; // the cause was reported by the cluster or a BMC, not inferred
    bool dataLossIsAudited = false; // `dataLoss` is derived from the repair in the audit log
    bool endedByAcceptance = false; // ended because a user accepted the problem, which persists
    QString drill = {}; // the verb of the drill that caused it, as in the audit log
    QMap<QString, QString> guestNames = {}; // by ID: "100" to "web"; empty in older records
    QDateTime plannedUntil = {}; // when it is announced if it lasts; invalid in older records
    // The loss was seen to happen on DRBD, so no prediction or audit log replaces it.
    bool dataLossIsObserved = false;
    QStringList announcedLosses = {}; // the guests whose loss makes this incident worse
    friend bool operator==(const IncidentRecord &, const IncidentRecord &) = default;
};
} // namespace Core
