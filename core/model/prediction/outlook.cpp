// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/prediction/outlook.h"

#include "core/model/facts/firstof.h"
#include "core/model/health/verdicts.h"
#include "core/model/prediction/nextfailure.h"

#include <utility>

namespace Core
{
namespace
{
Message predictedLossText(const Prediction &loss)
{
    const Message outcome = outcomeSummary(loss);
    const Message cause = sentenceOf(*causeOf(loss));
    if (outcome == cause) // no running guest could stay down
        return Message::tr("if %1 fails now, %2", {MessageList{nameOf(loss)}, MessageList{cause}});
    return Message::tr("if %1 fails now, %2, because %3",
                       {MessageList{nameOf(loss)}, MessageList{outcome}, MessageList{cause}});
}
} // namespace

std::optional<Event> Outlook::record(const QList<Prediction> &failures)
{
    // The age of the evidence is ignored, because it changes without any event.
    const AgeOf fresh = [](const EvidenceRef &) { return std::chrono::milliseconds(0); };
    const Verdict verdict = failoverVerdict(failures, fresh);
    if (verdict.state == VerdictState::Unknown || verdict.state == m_lastKnownState)
        return std::nullopt;
    const VerdictState before = std::exchange(m_lastKnownState, verdict.state);
    const bool good = verdict.state == VerdictState::Ok;
    if (before == VerdictState::Unknown || (!good && rank(verdict.state) < rank(before)))
        return std::nullopt;
    const Prediction *worst = firstOf(failures, [&verdict](const Prediction &prediction) {
        return prediction.state == verdict.state && !prediction.designRisk;
    });
    Message text = verdict.headline;
    if (good)
        text = Message::tr("failover is ready again");
    else if (worst)
        text = predictedLossText(*worst);
    return Event{EventKind::Service, verdict.state, {}, {}, text, verdict.evidence.value(0)};
}
} // namespace Core
