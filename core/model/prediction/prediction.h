// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/prediction/requirement.h"

#include <chrono>

// The result types of FailureModel.
namespace Core
{
// Hang also covers a crash. With PowerLoss the BMC stays up; a supply shared by both is a pair of
// failures. With Network the node reaches neither its peer nor the quorum disk, but replication has
// its own link. ClusterLink separates the nodes while both still reach the quorum disk.
enum class FailureKind : quint8 {
    Hang,
    PowerLoss,
    Network,
    QuorumDisk,
    ReplicationLink,
    ClusterLink,
    Bmc
};
struct Failure {
    FailureKind kind = FailureKind::Hang;
    NodeName node; // empty for failures of the quorum disk or a link
    friend bool operator==(const Failure &, const Failure &) = default;
};
const char *word(FailureKind kind); // for scripts: "node-hangs"
Message sentenceOf(const QList<Failure> &failures); // describes the failures
Message failureSequenceText(const QList<Failure> &failures); // names them in sequence

struct TimeRange {
    std::chrono::milliseconds least{0};
    std::chrono::milliseconds most{0};
    friend bool operator==(const TimeRange &, const TimeRange &) = default;
};
constexpr TimeRange operator+(const TimeRange &a, const TimeRange &b)
{
    return {a.least + b.least, a.most + b.most};
}

// The ends of a range as text. They are rounded outwards, so that they contain the range.
Message lowerBoundText(const TimeRange &range);
Message upperBoundText(const TimeRange &range);
QList<Argument> boundTexts(const TimeRange &range); // both, as %1 and %2

// The effect of a timeline entry on a node or its guests in the topology view.
enum class Turn : quint8 { None, LosesQuorum, Fenced, NotFenced, Guests };

// One entry of a predicted timeline.
struct Consequence {
    VerdictState state = VerdictState::Ok; // if Unknown, `text` names the missing fact
    Message text;
    QString rule; // the source that documents this behaviour
    QList<EvidenceRef> evidence;
    // Time since the failure; unset if unknown or if it never happens.
    std::optional<TimeRange> after = {};
    Turn turn = Turn::None;
    NodeName node = {}; // the affected node
    QList<int> guests = {}; // the affected guests
    friend bool operator==(const Consequence &, const Consequence &) = default;
};
Message sentenceOf(const Consequence &line); // marks an Unknown entry as such
Message timeRangeText(const Consequence &line); // "54 s to 56 s"

enum class Fate : quint8 {
    GoesOn,
    Restarts, // restarts on the other node with current data
    Unprotected, // not under HA, so down until its node returns
    Unknown,
    RestartsOnOldData,
    StaysDown, // until an administrator intervenes
};
const char *word(Fate fate); // for scripts
VerdictState stateOf(Fate fate);

struct GuestFate {
    int id = 0;
    QString name; // "100 web", or "100"
    Fate fate = Fate::GoesOn;
    Message why; // the outcome and its reason, or the missing fact if Unknown
    QString rule;
    QList<EvidenceRef> evidence;
    NodeName to = {}; // where it restarts
    // One requirement of each kind if the guest's node is lost; otherwise empty.
    QList<Requirement> requirements = {};
    Message steps = {}; // see Requirement::steps
    friend bool operator==(const GuestFate &, const GuestFate &) = default;
};

struct Prediction {
    QList<Failure> failures; // simultaneous
    VerdictState state = VerdictState::Unknown; // the worst state in the timeline
    QList<Consequence> timeline;
    QList<GuestFate> guests; // currently running, by id
    // The supply or switch that causes all the failures; empty if there is none.
    QString shared = {};
    // The outage is caused by the design of the cluster, not by a fault.
    bool designRisk = false;
    bool accepted = false; // the user has accepted this design risk
    bool skipsFencing = false; // the guests restart, although their node is not fenced
    friend bool operator==(const Prediction &, const Prediction &) = default;
};
Message sentenceOf(const Prediction &prediction); // describes the failure
Message nameOf(const Prediction &prediction); // the first component that fails: "UPS A", "node1"
Message notSurvivedText(const Prediction &prediction); // a headline for a failure not survived
// The same for one kind of failure that neither node survives.
Message notSurvivedText(const Prediction &ofOneNode, const Prediction &ofOtherNode);
// A short description of the outcome for the guests.
Message outcomeSummary(const Prediction &prediction);
// The first timeline entry as severe as the whole prediction; null if there are no entries.
const Consequence *causeOf(const Prediction &prediction);
// Returns "100 and 101", or a count if the list would be long.
Message guestIdListText(const Prediction &prediction, Fate fate);
} // namespace Core
