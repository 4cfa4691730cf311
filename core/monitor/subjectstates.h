// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/clusterview.h"
#include "core/model/health/tone.h"
#include "core/monitor/subject.h"

#include <QHash>

#include <utility>

namespace Core
{
// Marks each problem on its node, guest or DRBD resource, so that the cards, the tables and the
// timeline agree with the list. A subject without a problem is Ok only if its own facts prove it.
class SubjectStates
{
public:
    explicit SubjectStates(const ClusterView &view); // `view` must outlive this object

    Tone toneOfMachine(const Machine &machine) const;
    Tone toneOfGuest(const GuestView &guest) const;
    Tone toneOfResource(const ReplicationView &resource) const;
    // Null if it has none. The subject is not a guest.
    const Problem *worstProblemOf(const Subject &subject) const;
    const Problem *worstProblemOf(const GuestView &guest) const;

    bool isRestarting(const Machine &node) const; // it is away because a running job reboots it
    // The problem of an unreachable node that the cluster has dropped, unless this console has
    // turned the node off. Null otherwise.
    const Problem *lossOf(const Machine &node) const;
    // Whether the Service verdict counts the guest among those that a lost node took down.
    bool isDownWithNode(const GuestView &guest) const;
    // Whether a node that has answered before is now silent, together with the whole cluster.
    bool hasGoneSilent(const Machine &node) const;

private:
    struct Mark {
        Tone tone = Tone::Neutral;
        const Problem *problem = nullptr;
    };
    QList<Subject> subjectsOf(const Problem &problem) const; // for a problem of no known guest
    Mark markOf(const Subject &subject) const; // not for a guest

    const ClusterView &m_view;
    const Problem *m_outage; // the loss of a node that has guests down; may be null
    const NodeName m_restarting;
    QHash<std::pair<int, QString>, Mark> m_marks; // by the kind and the id of the subject
    QHash<int, Mark> m_guestMarks; // by number, which spares a string for each of a thousand guests
};
} // namespace Core
