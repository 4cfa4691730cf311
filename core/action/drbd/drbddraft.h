// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/drbd/drbdsteps.h"
#include "core/action/steps/plandraft.h"

// A plan in the making, for the planners of DRBD's verbs alone.
namespace Core
{
struct DrbdDraft : PlanDraft {
    DrbdPair pair;
    ResourceUse use = {};

    const NodeName &node() const { return pair.own.node; }
    const NodeName &peer() const { return pair.peer.node; }
    const ResourceName &name() const { return pair.name; }
    ResourceName link() const { return linkOf(pair.own, pair.name); } // with the other node
    DrbdSyntax syntax() const { return *pair.own.syntax; }
    bool isDrbd9() const { return syntax() == DrbdSyntax::Since9; }
    bool has(const ResourceName &volume) const; // "r1", "r1/1"

    // What can be lost asks for more than a click.
    void askName(const QString &expected) { PlanDraft::askName(expected, true); }
    void noteSlowdown();
    // "drbdadm VERB RESOURCE" on the own side, %1 of the title. `what`: empty, the whole resource.
    void order(const char *title, const char *drbdVerb, Condition condition,
               const ResourceName &what = {});
    void blockNothing(const QString &state); // it is so already
    void blockNoConfig(const NodeName &on);
    bool blockedWhileBothPrimary(const char *id); // rule 14; also when it is not known
    bool configured(const char *key, const char *older, QString *value = nullptr) const;
};

// By how much the copies of all these volumes differ; none: not told.
std::optional<Bytes> outOfSync(const QList<DrbdResource> &volumes);
// KiB that were written to their disks; none: not told.
std::optional<quint64> writtenTo(const QList<DrbdResource> &volumes);
} // namespace Core
