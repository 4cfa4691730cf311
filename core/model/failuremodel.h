// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/nodeloss.h"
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
    // With the guests where a plan will have put them.
    FailureModel(const ClusterSnapshot &snapshot, const QList<ReplicationView> &copies,
                 QList<GuestView> guests);

    QList<Failure> single() const; // what can fail alone, and has not failed yet
    Prediction predict(const QList<Failure> &failures) const; // all at once

private:
    LostParts lossOf(const QList<Failure> &failures) const;
    // What becomes of each guest that runs, from its fate so far.
    using Decide = std::function<void(const GuestView &guest, GuestFate &fate)>;
    void decide(Prediction &told, const Decide &one) const;
    void cutClusterLink(Prediction &told) const;
    void loseUsersNetwork(Prediction &told, const QList<NodeName> &nodes) const;
    void keepNodes(Prediction &told, const LostParts &loss) const;
    void countAlone(Prediction &told, bool apart) const;

    const ClusterSnapshot &m_snapshot;
    const ClusterKind &m_kind;
    const QList<ReplicationView> m_copies;
    QList<GuestView> m_guests; // that run
    const Takeover m_takeover;
};
} // namespace Core
