// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/hatool.h"
#include "core/model/health/health.h"

namespace Core
{
// The durations of the phases of a failover, in order.
struct FailoverTimes {
    TimeRange noticed; // time until an unresponsive node is declared lost
    TimeRange fenced;
    TimeRange booted; // from a guest's start until it responds
};

// A stack's component names, which are never translated.
struct ComponentNames {
    QString haManager; // "Pacemaker"
    QString configuration; // "corosync.conf"
    QString membership; // "corosync"
    Message withoutQuorum; // the effect of losing quorum, as a verdict's reason
};

// Absolute paths of the cluster configuration file on a node.
struct ConfigurationFiles {
    QString committed; // the starting point for edits
    QString pending; // written, not activated
    QString local; // read by the node's daemon; equals `committed` if there is no copy
};

// The fixed properties of a cluster type.
struct ClusterTraits {
    ComponentNames words;
    ConfigurationFiles files;
    bool fencesByBmc = false; // if false, a failed BMC has no effect
    bool hasFenceDomain = false; // the fence domain reports which node is being fenced
    Message keepStoppedAdvice; // a sentence: how to keep an HA guest stopped, and for how long
    const char *withoutQuorum = ""; // describes what a node does on losing quorum; %1 is the node
    // How the HA manager stops a guest that ignores a shutdown; empty if unspecified.
    Consequence hardStop = {};
    const HaTool *haTool = nullptr; // null if only the stack's own plans command the manager
    QString servicePrefix = {}; // precedes the guest id in an HA service name
    QString containerTool = {}; // the equivalent of qm for containers
    bool movesLocalDisks = false; // a migration also copies local disks
    // Succeeds on a node that runs the HA manager. Set only for a manager that starts a guest
    // without noticing its process on a node that has no manager.
    std::optional<Command> haManagerCheck = {};
};

// How often a guest or resource has failed on a node since its failures were last cleared.
struct FailureCount {
    QString name;
    NodeName node;
    int count = 0;
    EvidenceRef evidence = {};
};

class Takeover;
struct Verb; // opaque to the model, which cannot include core/plan

// A guest that is to restart on the surviving node.
struct GuestRestart {
    const GuestView &guest;
    NodeName to;
    bool replicationCut = false; // the replication link failed some time before the node
    const Takeover &takeover;
    const ClusterSnapshot &snapshot;
};

// How a stack reacts to a failure. The failure model is independent of the stack and queries this
// interface. Pure; a missing fact is reported as such. The stacks are in core/stack.
class ClusterKind
{
public:
    explicit ClusterKind(ClusterTraits traits) : m_traits(std::move(traits)) { }
    virtual ~ClusterKind() = default;

    const ComponentNames &words() const { return m_traits.words; }
    const ConfigurationFiles &files() const { return m_traits.files; }
    bool fencesByBmc() const { return m_traits.fencesByBmc; }
    bool hasFenceDomain() const { return m_traits.hasFenceDomain; }
    const Message &keepStoppedAdvice() const { return m_traits.keepStoppedAdvice; }
    const Consequence &hardStop() const { return m_traits.hardStop; }
    const HaTool *haTool() const { return m_traits.haTool; }
    const QString &containerTool() const { return m_traits.containerTool; }
    bool movesLocalDisks() const { return m_traits.movesLocalDisks; }
    const std::optional<Command> &haManagerCheck() const { return m_traits.haManagerCheck; }
    QString serviceName(int vmid) const { return m_traits.servicePrefix + QString::number(vmid); }
    Consequence withoutQuorum(const NodeName &node) const;

    // Problems that the stack's own tools do not flag.
    virtual Problems checks(const ClusterSnapshot &) const { return {}; }
    // Adds the stack's own description, evidence and start time to a maintenance problem.
    virtual void describeMaintenance(Problem &, const ClusterSnapshot &) const { }
    // Whether the HA manager reports the node in maintenance, and so starts nothing on it.
    virtual bool isInMaintenance(const NodeName &, const ClusterSnapshot &) const { return false; }
    // Whether the node is a member that may run no resource. Maintenance mode takes precedence.
    virtual bool isInStandby(const NodeName &, const ClusterSnapshot &) const { return false; }
    // Updates the stack-specific facts in the snapshot to their expected state after the action.
    virtual void applyVerb(const Verb &, const QList<GuestView> &, ClusterSnapshot &) const { }
    // Why the user must not change the DRBD role on the node; empty if that is allowed.
    virtual Message fixedDrbdRoleReason(const NodeName &, const ClusterSnapshot &) const
    {
        return {};
    }

    // The failover times, including the delays configured for the loss of that node.
    virtual std::optional<FailoverTimes> times(const NodeName & /*lost*/,
                                               const ClusterSnapshot &) const
    {
        return std::nullopt;
    }
    // Whether the node fences and starts guests without quorum as it does with it.
    virtual bool ignoresQuorum(const NodeName &, const ClusterSnapshot &) const { return false; }
    // Whether a node that loses quorum stops the guest.
    virtual bool stopsWithoutQuorum(const GuestView &, const ClusterSnapshot &) const
    {
        return true;
    }
    // The approximate time at which a node without quorum resets itself; nullopt if it does not, or
    // if unknown.
    virtual std::optional<QDateTime> resetsAt(const NodeName &, const ClusterSnapshot &) const
    {
        return std::nullopt;
    }
    // Whether `by` considers the node lost and starts none of its guests until it is fenced.
    virtual bool awaitsFencing(const NodeName & /*victim*/, const NodeName & /*by*/,
                               const ClusterSnapshot & /*snapshot*/) const
    {
        return false;
    }
    // The reason that the cluster gives for fencing the node, other than its absence; else empty.
    virtual Message fenceReason(const NodeName &, const ClusterSnapshot &) const { return {}; }
    // Whether the peer's reports prove that the node, which was still a member at `memberAt`, has
    // left cleanly. False if the stack keeps no such evidence.
    virtual bool hasLeftCleanly(const NodeName &, const QDateTime & /*memberAt*/,
                                const ClusterSnapshot &) const
    {
        return false;
    }
    // Whether the quorum server, which may be lost, is the last known master of the HA manager.
    virtual bool isQuorumServerHaMaster(const ClusterSnapshot &) const { return false; }
    // The output in which the node lists guests that a cluster stop has left stopped, if any.
    virtual std::optional<EvidenceRef> unfinishedStopEvidence(const Machine &) const
    {
        return std::nullopt;
    }
    // The problems of the stack's resources other than guests, and a stop of the whole cluster.
    virtual Problems problems(const ClusterSnapshot &) const { return {}; }
    // Adds the deciding fact that the stack has reported, and the fix that fits it.
    virtual void addCauses(Problems &, const QList<GuestView> &, const ClusterSnapshot &) const { }
    // The Ok Service verdict, extended to the stack's resources other than guests.
    virtual Verdict okServiceVerdict(const Verdict &ofGuests, const ClusterSnapshot &) const
    {
        return ofGuests;
    }
    // Returns nullopt if the stack does not count failures, or has not reported them.
    virtual std::optional<QList<FailureCount>> failureCounts(const ClusterSnapshot &) const
    {
        return std::nullopt;
    }

    // The requirements for a restart. They have no default, so every stack must implement them all.
    // Quorum is counted by the failure model.
    virtual Consequence haManager(const NodeName &node, const ClusterSnapshot &snapshot) const = 0;
    // Whether `by` can ensure that `victim` no longer writes. `isBmcAlsoLost` means that the
    // victim's BMC is lost too.
    virtual Consequence fencing(const NodeName &victim, bool isBmcAlsoLost, const NodeName &by,
                                const ClusterSnapshot &snapshot) const = 0;
    // Whether the cluster's rules start the guest on `to`, with everything it depends on.
    virtual GuestFate recovery(const GuestView &guest, const NodeName &to,
                               const ClusterSnapshot &snapshot) const = 0;
    virtual GuestFate storage(const GuestRestart &restart) const = 0;
    virtual GuestFate network(const GuestRestart &restart) const = 0;
    // Whether the node has enough memory for all these guests together.
    virtual Consequence memory(const QList<GuestView> &guests, const NodeName &to,
                               const Takeover &takeover, const ClusterSnapshot &snapshot) const = 0;

    // Whether the job "Restore redundancy" is available.
    virtual bool canRestoreNodes() const { return false; }
    // Whether the loss of a BMC can matter in this cluster.
    virtual bool reliesOnBmcs(const ClusterSnapshot &) const { return fencesByBmc(); }
    // If false, guests restart even though their node was not fenced.
    virtual bool requiresFencing(const NodeName & /*by*/, const ClusterSnapshot &) const
    {
        return true;
    }
    // The node that survives when both have quorum and fence each other. Empty if either may
    // survive.
    virtual NodeName fenceRaceWinner(const ClusterSnapshot &) const { return {}; }
    // The effect of losing the other node on a guest that runs on `survivor`, or nullopt if there
    // is none.
    virtual std::optional<GuestFate> effectOnSurvivorGuest(const GuestView &,
                                                           const NodeName & /*survivor*/,
                                                           const ClusterSnapshot &) const
    {
        return std::nullopt;
    }
    // The losses other than guests when only `survivor` remains.
    virtual QList<Consequence> nonGuestLosses(const NodeName & /*survivor*/,
                                              const ClusterSnapshot &) const
    {
        return {};
    }
    // The guest's fate if its node stays a member but loses the users' network. Returns nullopt if
    // the guest stays on that node.
    virtual std::optional<GuestFate> outcomeAfterNetworkLoss(const GuestView &,
                                                             const ClusterSnapshot &) const
    {
        return std::nullopt;
    }

private:
    const ClusterTraits m_traits;
};

// Helpers that build the results of fencing() and recovery(), with their rules.
Consequence fencingResult(VerdictState state, const char *text, const QList<Argument> &words,
                          const EvidenceRef &evidence);
GuestFate recoveryResult(Fate fate, const char *why, const QList<Argument> &words,
                         const QList<EvidenceRef> &evidence);

const ClusterKind &kindOf(const ClusterSnapshot &snapshot);

// Whether the node was fenced and has not rejoined yet. Its lack of quorum is then harmless: the
// other node has quorum and is not waiting.
bool isRejoining(const Machine &node, const ClusterSnapshot &snapshot);
} // namespace Core
