// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/guestoutages.h"
#include "core/model/prediction.h"

namespace Core
{
struct DrillGuest {
    GuestFate prediction;
    std::optional<TimeRange> expected; // how long it would be down; none: it never is, or for ever
    std::optional<GuestOutage> down; // none: it was never seen to be
    bool heard = false; // by who called it from outside; else it is the cluster's word
    VerdictState state = VerdictState::Unknown; // Ok: as foretold; Unknown: not decided yet
};

// What was heard of guests from outside, by guest; none: it answered all the time.
using HeardOutages = QMap<int, std::optional<GuestOutage>>;

// A failure that was made on purpose: what was foretold, beside what came.
class Drill
{
public:
    // `now`: just before the failure.
    Drill(Prediction prediction, const ClusterSnapshot &now, const QDateTime &at);
    void record(const ClusterSnapshot &snapshot, const QDateTime &at);
    void hear(const HeardOutages &outages) { m_heard = outages; }
    void end() { m_ended = true; } // all has come, or is no longer waited for

    const Prediction &prediction() const { return m_prediction; }
    const QDateTime &began() const { return m_began; }
    const QDateTime &lastSeen() const { return m_seen; }
    QDateTime ends() const; // all that was foretold has come by then, or will not
    bool isOver() const { return m_ended || m_seen >= ends(); }
    QList<DrillGuest> guests() const;
    VerdictState state() const; // of all of them

private:
    DrillGuest judged(const GuestFate &fate) const;

    Prediction m_prediction;
    QDateTime m_began;
    QDateTime m_seen;
    GuestOutages m_outages;
    HeardOutages m_heard;
    bool m_ended = false;
};
// "as foretold, 100 did not answer this computer for 71 s (foretold: 70 s to 120 s)", of one that
// is over.
Message resultOf(const Drill &drill);
std::optional<bool> isAsPredicted(const Message &message); // none: it is no such result
} // namespace Core
