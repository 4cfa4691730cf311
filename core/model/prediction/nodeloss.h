// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/prediction/restartcheck.h"
#include "core/model/prediction/takeover.h"

namespace Core
{
// Simultaneous failures, grouped by their effect.
struct LostParts {
    QList<NodeName> nodes = {};
    QList<NodeName> cutOff = {}; // nodes of `nodes` that still run but have lost their network
    // Nodes that lost their network but remain members over another link.
    QList<NodeName> withoutUserNetwork = {};
    QList<NodeName> bmcs = {};
    bool disk = false;
    bool link = false; // the replication link is lost
    bool clusterLink = false;
};

// Whether the observer keeps quorum.
Consequence quorumEntryAfterLoss(const NodeName &observer, const LostParts &loss,
                                 const ClusterSnapshot &snapshot);
// Both nodes keep quorum, and nothing decides which one survives.
void predictMutualFencing(Prediction &prediction, const ClusterSnapshot &snapshot);
Consequence fenceRaceWinnerEntry(const NodeName &winner);
Consequence fenceLoopEntry();

// Predicts the loss of a node. Everything passed to the constructor must outlive it.
class NodeLoss
{
public:
    NodeLoss(const ClusterSnapshot &snapshot, const QList<GuestView> &guests,
             const Takeover &takeover)
        : m_snapshot(snapshot), m_kind(kindOf(snapshot)), m_guests(guests), m_takeover(takeover)
    {
    }

    // The prediction must have one fate for each guest, in the same order.
    void predictNodeLoss(Prediction &prediction, const LostParts &loss) const;

private:
    template <typename Decide>
    void setGuestOutcomes(Prediction &prediction, const Decide &decideFate) const
    {
        for (qsizetype i = 0; i < m_guests.size(); ++i)
            decideFate(m_guests[i], prediction.guests[i]);
    }
    void predictQuorumLoss(Prediction &prediction, const LostParts &loss,
                           const SurvivorChecks &checks) const;
    SurvivorChecks checkSurvivor(const LostParts &loss, const NodeName &survivingNode) const;
    void predictWithoutSurvivor(Prediction &prediction, const LostParts &loss,
                                const Consequence &why) const;
    void predictDiskLosses(Prediction &prediction, const LostParts &loss) const;
    void predictFenceRace(Prediction &prediction, const LostParts &loss) const;
    void predictFailover(Prediction &prediction, const SurvivorChecks &checks,
                         const NodeName &survivingNode) const;
    Consequence survivorMembershipEntry(const NodeName &lost, const NodeName &survivingNode) const;

    const ClusterSnapshot &m_snapshot;
    const ClusterKind &m_kind;
    const QList<GuestView> &m_guests;
    const Takeover &m_takeover;
};
} // namespace Core
