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
    Problem // any other problem that nothing explains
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
    QStringList commands = {}; // of a user's action, as its plan showed them
    friend bool operator==(const TimelineEntry &, const TimelineEntry &) = default;
};

struct IncidentOutage {
    QString guest; // by shortGuestName(); guestTitle() is for display
    QDateTime from;
    QDateTime until = {}; // invalid: ongoing or, once the incident has ended, unknown
    TimeBasis fromBasis = TimeBasis::Measured;
    TimeBasis untilBasis = TimeBasis::Measured;
    std::optional<std::chrono::milliseconds> predicted = {};
    QDateTime replicaAt = {}; // of the ZFS replica that it restarted on; invalid: none, or unknown
    // Its node lost contact then and kept running, so it may have been unreachable before `from`.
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
    QDateTime until = {}; // invalid: ongoing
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
    QStringList guests = {}; // affected, although they may have no outage
    Message nextStep = {};
    bool causeIsStated = false; // by the cluster or a BMC, rather than inferred
    bool dataLossIsAudited = false; // it follows from the repair in the audit log
    bool endedByAcceptance = false; // its problem is still there
    QString drill = {}; // the verb of the drill that caused it, as in the audit log
    QMap<QString, QString> guestNames = {}; // by ID: "100" to "web"; empty in older records
    friend bool operator==(const IncidentRecord &, const IncidentRecord &) = default;
};
} // namespace Core
