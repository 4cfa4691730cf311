// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/hatool.h"
#include "core/model/health.h"

namespace Core
{
// What a failover is made of, one after the other.
struct FailoverTimes {
    TimeRange noticed; // a silent node counts as lost
    TimeRange fenced;
    TimeRange booted; // a guest, from its start until it answers
};

// What the parts of a kind of cluster are called; the names are never translated.
struct ClusterWords {
    QString haManager; // "Pacemaker"
    QString configuration; // "corosync.conf"
    QString membership; // "corosync"
    Message withoutQuorum; // what that means there, as the reason of a verdict
};

// Where a node keeps the file that configures the cluster; absolute paths.
struct ConfigurationFiles {
    QString committed; // an edit begins from it
    QString pending; // written, not activated
    QString local; // read by the node's own daemon; the committed one itself where nobody copies it
};

// What is so for a kind of cluster whatever happens to it.
struct ClusterTraits {
    ClusterWords words;
    ConfigurationFiles files;
    bool fencesByBmc = false; // else a dead one changes nothing
    bool hasFenceDomain = false; // that tells who is being fenced
    Message howToKeepOff; // a guest under HA from being started, and for how long: a sentence
    const char *withoutQuorum = ""; // what a node does that has none any more; %1: the node
    // What its HA manager does to a guest that it stops and that does not react; empty: not told.
    Consequence hardStop = {};
    const HaTool *haTool = nullptr; // null: only the kind's own plans give its manager orders
    QString servicePrefix = {}; // before a guest's number, in the name of its HA service
    QString containerTool = {}; // starts and stops a container, as qm does a virtual machine
    bool movesLocalDisks = false; // with a guest that migrates
};

class Takeover;

// A guest that is to restart on the surviving node.
struct GuestRestart {
    const GuestView &guest;
    NodeName to;
    bool replicationCut = false; // the replication link failed some time before the node
    const Takeover &takeover;
    const ClusterSnapshot &snapshot;
};

// How a stack reacts to a failure. The failure model knows no tool and queries this interface.
// Pure; a missing fact is reported as such. The stacks are in core/stack.
class ClusterKind
{
public:
    explicit ClusterKind(ClusterTraits traits) : m_traits(std::move(traits)) { }
    virtual ~ClusterKind() = default;

    const ClusterWords &words() const { return m_traits.words; }
    const ConfigurationFiles &files() const { return m_traits.files; }
    bool fencesByBmc() const { return m_traits.fencesByBmc; }
    bool hasFenceDomain() const { return m_traits.hasFenceDomain; }
    const Message &howToKeepOff() const { return m_traits.howToKeepOff; }
    const Consequence &hardStop() const { return m_traits.hardStop; }
    const HaTool *haTool() const { return m_traits.haTool; }
    const QString &containerTool() const { return m_traits.containerTool; }
    bool movesLocalDisks() const { return m_traits.movesLocalDisks; }
    QString serviceName(int vmid) const { return m_traits.servicePrefix + QString::number(vmid); }
    Consequence withoutQuorum(const NodeName &node) const;

    // What its tools call well and is not.
    virtual QList<Finding> findings(const ClusterSnapshot &) const { return {}; }
    // Its manager says so: it starts nothing there.
    virtual bool isInMaintenance(const NodeName &, const ClusterSnapshot &) const { return false; }
    // Why the role of DRBD on that node is not a person's to change; empty: it is.
    virtual Message keepsDrbdRole(const NodeName &, const ClusterSnapshot &) const { return {}; }

    virtual std::optional<FailoverTimes> times(const ClusterSnapshot &) const
    {
        return std::nullopt;
    }
    // Whether a node that has no quorum any more stops the guest.
    virtual bool stopsWithoutQuorum(const GuestView &, const ClusterSnapshot &) const
    {
        return true;
    }
    // When a node without quorum resets itself, about; none: it does not, or nobody can tell.
    virtual std::optional<QDateTime> resetsAt(const NodeName &, const ClusterSnapshot &) const
    {
        return std::nullopt;
    }
    // `by` considers the node lost and starts none of its guests until it is fenced.
    virtual bool awaitsFencing(const NodeName & /*victim*/, const NodeName & /*by*/,
                               const ClusterSnapshot & /*snapshot*/) const
    {
        return false;
    }
    // The Service verdict, extended to what the stack runs besides guests.
    virtual Verdict serviceVerdict(const Verdict &ofGuests, const ClusterSnapshot &) const
    {
        return ofGuests;
    }

    // The requirements for a restart. They have no default, so every stack must answer each one.
    // Quorum is counted by the failure model.
    virtual Consequence haManager(const NodeName &node, const ClusterSnapshot &snapshot) const = 0;
    // Whether `by` can ensure that `victim` no longer writes. `bmcDied`: the victim's BMC is lost
    // too.
    virtual Consequence fencing(const NodeName &victim, bool bmcDied, const NodeName &by,
                                const ClusterSnapshot &snapshot) const = 0;
    // Whether the cluster's rules start the guest on `to`, with everything it depends on.
    virtual GuestFate recovery(const GuestView &guest, const NodeName &to,
                               const ClusterSnapshot &snapshot) const = 0;
    virtual GuestFate storage(const GuestRestart &restart) const = 0;
    virtual GuestFate network(const GuestRestart &restart) const = 0;
    // For all guests together.
    virtual Consequence memory(const QList<GuestView> &guests, const NodeName &to,
                               const Takeover &takeover, const ClusterSnapshot &snapshot) const = 0;

    // False: guests restart although their node was not fenced.
    virtual bool requiresFencing(const NodeName & /*by*/, const ClusterSnapshot &) const
    {
        return true;
    }
    // The node that survives when both have quorum and fence each other. Empty: either may.
    virtual NodeName fenceRaceWinner(const ClusterSnapshot &) const { return {}; }
    // The effect of losing the other node on a guest that runs on `survivor`. None: no effect.
    virtual std::optional<GuestFate> sideEffect(const GuestView &, const NodeName & /*survivor*/,
                                                const ClusterSnapshot &) const
    {
        return std::nullopt;
    }
    // What else is lost when `survivor` is left alone, besides guests.
    virtual QList<Consequence> otherLosses(const NodeName & /*survivor*/,
                                           const ClusterSnapshot &) const
    {
        return {};
    }
    // The guest's node stays a member but loses the users' network. None: the guest stays there.
    virtual std::optional<GuestFate> afterNetworkLoss(const GuestView &,
                                                      const ClusterSnapshot &) const
    {
        return std::nullopt;
    }

private:
    const ClusterTraits m_traits;
};

// The answers of fencing() and recovery(), with their rules.
Consequence fencingIs(VerdictState state, const char *text, const QList<Argument> &words,
                      const EvidenceRef &evidence);
GuestFate fateIs(Fate fate, const char *why, const QList<Argument> &words,
                 const QList<EvidenceRef> &evidence);

const ClusterKind &kindOf(const ClusterSnapshot &snapshot);

// Fenced, and not a member again: what it says of quorum is no loss for anybody. The other node has
// quorum and waits for nothing.
bool startsAgain(const Machine &node, const ClusterSnapshot &snapshot);
} // namespace Core
