// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/predictedoutage.h"

#include "core/model/facts/firstof.h"

namespace Core
{
const Prediction *predictionForLossOf(const QList<Prediction> &predictions, const NodeName &node)
{
    return firstWith(predictions, &Prediction::failures, QList<Failure>{{FailureKind::Hang, node}});
}

// The timeline counts until the guest responds. Its boot is not part of the measured outage, which
// can therefore end as soon as the fencing has.
std::optional<TimeRange> predictedOutage(const Prediction &prediction, int guest)
{
    const Consequence *fence = firstWith(prediction.timeline, &Consequence::turn, Turn::Fenced);
    for (const Consequence &line : prediction.timeline) {
        if (line.turn == Turn::Guests && line.guests.contains(guest) && line.after)
            return TimeRange{fence && fence->after ? fence->after->least : line.after->least,
                             line.after->most};
    }
    return std::nullopt;
}
} // namespace Core
