// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"

#include <QList>
#include <QMap>

// Guests with a process on two nodes: moved live, or run twice, the worst that a cluster with two
// Primary sides can do. Which of the two is told by several answers that arrive one after another.
namespace Core
{
struct ClusterSnapshot;
struct Patch;

struct AwaitedAnswer {
    NodeName machine;
    ProbeId probe;
    friend bool operator==(const AwaitedAnswer &, const AwaitedAnswer &) = default;
};
struct Doubled {
    NodeName first; // where it ran before; empty: seen on both at once
    // Who has yet to speak again before it counts as running twice: both process lists, and what
    // would tell of a migration (its HA manager; outside HA the lock of its file).
    QList<AwaitedAnswer> awaited;
    // Then both process lists are awaited once more, because a migration may have ended between
    // their answers and the one that reported no migration.
    bool confirming = false;
    friend bool operator==(const Doubled &, const Doubled &) = default;
};
using DoubledGuests = QMap<int, Doubled>; // by guest

// Of the snapshot with the facts of `patches` in place; part of applied(). A guest that is being
// moved begins anew: the last answers of a migration are as uneven as the first ones.
DoubledGuests doubledGuests(const ClusterSnapshot &snapshot, const QList<Patch> &patches);

// Whether an answer, changed or not, is waited for.
bool isAwaited(const DoubledGuests &guests, const NodeName &machine, const ProbeId &probe);

// A live migration is told for the guest: by its HA manager, or by the lock of its file.
bool isToldToMove(int guest, const ClusterSnapshot &snapshot);
} // namespace Core
