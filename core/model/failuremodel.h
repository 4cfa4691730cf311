// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/restartcheck.h"
#include "core/model/takeover.h"

namespace Core
{
// What will happen when something fails next: failures and a picture of the cluster in, timeline
// out. Pure. What is not known is told with the fact that is missing, and never passes as good.
// Made once for a snapshot, which has to outlive it.
class FailureModel
{
public:
    FailureModel(const ClusterSnapshot &snapshot, const QList<ReplicationView> &copies);

    QList<Failure> single() const; // what can fail alone, and has not failed yet
    Foretold foretell(const QList<Failure> &failures) const; // all at once

private:
    struct Loss {
        QList<NodeName> nodes = {};
        QList<NodeName> cutOff = {}; // those of `nodes` that still run, without their network
        QList<NodeName> unreached = {}; // without their network, but members over another link
        QList<NodeName> bmcs = {};
        bool disk = false;
        bool link = false; // the replication link
        bool clusterLink = false;
    };
    Loss lossOf(const QList<Failure> &failures) const;
    // What becomes of each guest that runs, from its fate so far.
    using Decide = std::function<void(const GuestView &guest, GuestFate &fate)>;
    void decide(Foretold &told, const Decide &one) const;
    void loseNode(Foretold &told, const Loss &loss) const;
    void loseQuorum(Foretold &told, const NodeName &lost, const NodeName &stays) const;
    SurvivorChecks checkSurvivor(const Loss &loss, const NodeName &stays) const;
    void withoutSurvivor(Foretold &told, const Loss &loss, const Consequence &why) const;
    void raceToFence(Foretold &told, const Loss &loss) const;
    void failOver(Foretold &told, const SurvivorChecks &checks, const NodeName &stays) const;
    void cutClusterLink(Foretold &told) const;
    void loseUsersNetwork(Foretold &told, const QList<NodeName> &nodes) const;
    void keepNodes(Foretold &told, const Loss &loss) const;
    void countAlone(Foretold &told, bool apart) const;
    void fenceEachOther(Foretold &told) const;
    Consequence survivor(const NodeName &lost, const NodeName &stays) const;
    Consequence votes(const NodeName &observer, const Loss &loss) const;

    const ClusterSnapshot &m_snapshot;
    const ClusterKind &m_kind;
    const QList<ReplicationView> m_copies;
    QList<GuestView> m_guests; // that run
    const Takeover m_takeover;
};
} // namespace Core
