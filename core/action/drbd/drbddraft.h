// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/drbd/drbdsteps.h"
#include "core/action/steps/plandraft.h"

// A plan under construction. Internal to the DRBD planners.
namespace Core
{
struct DrbdDraft : PlanDraft {
    DrbdPair pair;
    ResourceUse use = {};

    const NodeName &node() const { return pair.own.node; }
    const NodeName &peer() const { return pair.peer.node; }
    const ResourceName &name() const { return pair.name; }
    ResourceName link() const { return linkOf(pair.own, pair.name); } // to the peer
    DrbdSyntax syntax() const { return *pair.own.syntax; }
    bool isDrbd9() const { return syntax() == DrbdSyntax::Since9; }
    bool has(const ResourceName &volume) const; // "r1", "r1/1"

    // An action that can lose data requires more than a click to confirm.
    void askName(const QString &expected) { PlanDraft::askName(expected, true); }
    void noteSlowdown();
    // Adds "drbdadm VERB RESOURCE" on the own side; %1 in the title is the node. An empty
    // `what` means the whole resource.
    void order(const char *title, const char *drbdVerb, Condition condition,
               const ResourceName &what = {});
    void blockAsNoOp(const QString &state); // the state already holds
    void blockNoConfig(const NodeName &on);
    bool blockedWhileBothPrimary(const char *id); // rule 14; also if the roles are unknown
    bool configured(const char *key, const char *older, QString *value = nullptr) const;
};

// The total out-of-sync size of these volumes; none: not reported.
std::optional<Bytes> outOfSync(const QList<DrbdResource> &volumes);
// KiB written to the disks of these volumes; none: not reported.
std::optional<quint64> writtenTo(const QList<DrbdResource> &volumes);
} // namespace Core
