// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/requirement.h"

#include <chrono>

// What the failure model says, as values: made by core/model/failuremodel.
namespace Core
{
// A node that crashes is lost like one that hangs. The BMC of one without power lives on: where
// both hang on one supply, that is a pair of failures. A node without its network reaches neither
// its peer nor the quorum disk; the replication has a link of its own. ClusterLink separates
// the nodes while both still reach the quorum disk.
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
    NodeName node; // empty for the quorum disk and the links
    friend bool operator==(const Failure &, const Failure &) = default;
};
const char *word(FailureKind kind); // of scripts: "node-hangs"
Message sentenceOf(const QList<Failure> &failures); // "node1 hangs"
Message orderOf(const QList<Failure> &failures); // "first the quorum disk, then node1"

struct TimeRange {
    std::chrono::milliseconds least{0};
    std::chrono::milliseconds most{0};
    friend bool operator==(const TimeRange &, const TimeRange &) = default;
};
constexpr TimeRange operator+(const TimeRange &a, const TimeRange &b)
{
    return {a.least + b.least, a.most + b.most};
}

// What a line means for the picture of the cluster: something befalls a node, or its guests.
enum class Turn : quint8 { None, LosesQuorum, Fenced, NotFenced, Guests };

// One line of what will happen.
struct Consequence {
    VerdictState state = VerdictState::Ok; // Unknown: `text` is the fact that is missing
    Message text;
    QString rule; // where it is written that it goes so
    QList<EvidenceRef> evidence;
    std::optional<TimeRange> after = {}; // since the failure; none: not known, or it never happens
    Turn turn = Turn::None;
    NodeName node = {}; // that it befalls
    QList<int> guests = {}; // whose fate it is
    friend bool operator==(const Consequence &, const Consequence &) = default;
};
Message sentenceOf(const Consequence &line); // "not known: whether ..."
Message timeOf(const Consequence &line); // "54 s to 56 s"

enum class Fate : quint8 {
    GoesOn,
    Restarts, // on the other node, with current data
    Unprotected, // down until its node is back, as nobody put it under HA
    Unknown,
    RestartsOnOldData,
    StaysDown, // until a person helps
};
const char *word(Fate fate); // of scripts
VerdictState stateOf(Fate fate);

struct GuestFate {
    int id = 0;
    QString name; // "100 web", or "100"
    Fate fate = Fate::GoesOn;
    Message why; // "restart on node2 with current data"; Unknown: the fact that is missing
    QString rule;
    QList<EvidenceRef> evidence;
    NodeName to = {}; // where it restarts
    QList<Requirement> requirements = {}; // one of each kind if its node is lost; otherwise none
    friend bool operator==(const GuestFate &, const GuestFate &) = default;
};

struct Prediction {
    QList<Failure> failures; // at once
    VerdictState state = VerdictState::Unknown; // the worst of its lines
    QList<Consequence> timeline;
    QList<GuestFate> guests; // those that run now, by id
    QString shared = {}; // the supply or switch that takes all of them down; empty: none does
    // The outage follows from how the cluster is built, not from a fault in it.
    bool designRisk = false;
    bool accepted = false; // the user has accepted this design risk
    friend bool operator==(const Prediction &, const Prediction &) = default;
};
Message sentenceOf(const Prediction &prediction); // "UPS A fails: node1 without power"
Message nameOf(const Prediction &prediction); // "UPS A", "node1": the first that fails
Message notSurvived(const Prediction &prediction); // "Not node1: 100 and 101 would stay down"
// What comes of it in a few words: "100 and 101 would stay down".
Message outcomeOf(const Prediction &prediction);
// Why: the first of the lines that are as bad as the whole; null: there is no line.
const Consequence *causeOf(const Prediction &prediction);
// "100 and 101", or how many there are where that would be long.
Message numbersOf(const Prediction &prediction, Fate fate);
} // namespace Core
