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

    const NodeName &node() const { return pair.local.node; }
    const NodeName &peer() const { return pair.peer.node; }
    const ResourceName &name() const { return pair.name; }
    ResourceName link() const
    {
        return connectionNameOf(pair.local, pair.name);
    } // the connection to the peer
    DrbdSyntax syntax() const { return *pair.local.syntax; }
    bool isDrbd9() const { return syntax() == DrbdSyntax::Since9; }
    bool has(const ResourceName &volume) const; // accepts "r1" or "r1/1"

    // Requires a typed confirmation, for an action that can lose data.
    void requireTypedName(const QString &expected) { PlanDraft::requireTypedName(expected, true); }
    void noteSlowdown();
    // Adds a step that runs "drbdadm VERB RESOURCE" on the local side; %1 in the title is the node.
    // An empty `what` means the whole resource.
    void addDrbdadmStep(const char *title, const char *drbdVerb, const CopyEffects &copies,
                        Condition condition, const ResourceName &what = {});
    void blockAsNoOp(const QString &state); // the requested state is already reached
    void blockForMissingConfig(const NodeName &on);
    // Blocks the plan if both sides are Primary or the roles are unknown (rule 14).
    bool blockIfBothPrimary(const char *id);
    bool configured(const char *key, const char *older, QString *value = nullptr) const;
};

// The total out-of-sync size of these volumes, or nullopt if it is not reported.
std::optional<Bytes> outOfSync(const QList<DrbdResource> &volumes);
// KiB written to the disks of these volumes, or nullopt if it is not reported.
std::optional<quint64> kibWrittenTo(const QList<DrbdResource> &volumes);
QString guestNamesOf(const QList<int> &ids, const ClusterSnapshot &snapshot); // "100, 101" or "vm1"
} // namespace Core
