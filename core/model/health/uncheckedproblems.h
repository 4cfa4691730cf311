// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/freshfacts.h"
#include "core/model/facts/guests.h"
#include "core/model/health/problem.h"

// What the cluster relies on, and Binôme does not check. Pure.
namespace Core
{
// One problem for each upstream setting whose effect is not predicted, and for each storage or
// database that provides its own redundancy. Those that a failover depends on keep Failover unknown
// until they are accepted; the others are advice.
Problems uncheckedProblems(const QList<GuestView> &guests, const ClusterSnapshot &snapshot);

// For the stacks, which add such problems to their checks. All uses of a setting are one problem.
Problems upstreamSettingProblems(const UncheckedSettings &settings, const EvidenceRef &evidence,
                                 const ClusterSnapshot &snapshot);
Problem ownRedundancyProblem(const QString &product, const QString &name, Message consequence,
                             const EvidenceRef &evidence);

// A setting stays in force while no node can be asked about it.
template <typename T>
const Observed<T> *lastReadingOf(Observed<T> Machine::*fact, const ClusterSnapshot &snapshot)
{
    if (const std::vector<NodeFact<T>> fresh = reportsOfFact(snapshot, fact); !fresh.empty())
        return &(fresh.front().machine.*fact);
    for (const Machine &machine : snapshot.machines) {
        if ((machine.*fact).value)
            return &(machine.*fact);
    }
    return nullptr;
}
} // namespace Core
