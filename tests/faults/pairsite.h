// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/problem.h"
#include "tests/faults/faultycluster.h"

namespace Faults
{
// One fault of a pair, in events for FaultyCluster::play().
struct PairFault {
    QString kind; // "power"
    int node = 0; // 0 if it does not concern one node
    QString begins = {};
    QString ends = {}; // empty if it does not end by itself
    // If set, a user tries this plan first. `begins` is what he types if Binôme refuses it.
    std::optional<Core::Verb> verb = {};
    std::chrono::seconds settles{150}; // until the next event

    QString name() const { return node == 0 ? kind : kind + QString::number(node); }
};

struct LostWrites {
    enum class Kind : quint8 {
        RolledBack, // the guest has written to a copy that lacks its last write
        Destroyed, // the last copy of a write was overwritten
        GoneWithDisk, // by the fault itself
    };
    Kind kind = Kind::RolledBack;
    int guest = 0;
};

// The work of an operator that is not a verb of a remedy.
struct ManualStep {
    QString events = {};
    std::optional<Core::ActionPlan> plan = {};
    bool isDemanded = false; // by a procedure that offers nothing else, so he confirms its loss
};

// What the pairs need to know about one kind of cluster. The faults and the writes come from the
// simulation alone.
class PairSite
{
public:
    virtual ~PairSite() = default;
    virtual FaultyCluster &cluster() = 0;

    virtual QList<PairFault> pairFaults() const = 0; // as they would happen now
    virtual QString whyImpossible(const PairFault &fault) const = 0; // now; empty if it can occur

    virtual std::chrono::seconds longestRetry() const
    {
        return {};
    } // of the cluster, after a fault
    virtual int homeOf(int guest) const = 0;
    virtual QString migrationTo(int node) const = 0; // the events that move an HA guest there

    // The steps that a sentence asks of a person, and that are not done yet.
    virtual QList<ManualStep> stepsAskedBy(const QString &sentence, const Core::Problem &problem)
        = 0;
    virtual QString nextStepOfManual() const = 0; // the events that continue a begun procedure

    virtual QList<int> guestsNamedIn(const QString &text) const = 0; // or whose volume is named
    // Whether the guest's last start followed a fence that no operator has asked for.
    virtual bool hasFailedOverByItself(int guest) const = 0;
    virtual QList<LostWrites> takeLostWrites() = 0;
    virtual void giveUpWrites(int guest) = 0; // its other copies no longer count as newer
    // `subject` is that of a problem. If it names no data, all data counts.
    virtual bool hasExclusiveWrites(int node, const QString &subject) const = 0;
    virtual bool hasCopyOfEveryGuest() const = 0; // of any age
};
} // namespace Faults
