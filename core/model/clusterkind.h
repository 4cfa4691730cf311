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

// What a kind of cluster does by itself when something fails. The failure model knows no tool: it
// asks here. Pure; a fact that is missing is told as such. The kinds are in core/stack; this one
// itself answers for a cluster of which nothing is known.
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
    // Whether `by`, which has quorum, can make sure that the lost `victim` writes no more;
    // `bmcDied`: the victim's BMC is lost with it.
    virtual Consequence fencing(const NodeName &victim, bool bmcDied, const NodeName &by,
                                const ClusterSnapshot &snapshot) const;
    // `by` holds the node for lost and starts nothing of it before it was fenced.
    virtual bool awaitsFencing(const NodeName & /*victim*/, const NodeName & /*by*/,
                               const ClusterSnapshot & /*snapshot*/) const
    {
        return false;
    }
    // Whether the guest of a node that was fenced is started on `to`, as far as that is the
    // cluster's choice.
    virtual GuestFate recovery(const GuestView &guest, const NodeName &to,
                               const ClusterSnapshot &snapshot) const;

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
