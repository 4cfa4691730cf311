// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/outlook.h"

#include "core/model/firstof.h"
#include "core/model/nextfailure.h"
#include "core/model/verdicts.h"

#include <utility>

namespace Core
{
namespace
{
Message wouldHappen(const Foretold &loss)
{
    const Message outcome = outcomeOf(loss);
    const Message cause = sentenceOf(*causeOf(loss));
    if (outcome == cause) // no guest runs that could stay down
        return Message::tr("should %1 fail now, %2",
                           {MessageList{nameOf(loss)}, MessageList{cause}});
    return Message::tr("should %1 fail now, %2, because %3",
                       {MessageList{nameOf(loss)}, MessageList{outcome}, MessageList{cause}});
}
} // namespace

std::optional<Event> Outlook::record(const ClusterSnapshot &snapshot)
{
    // How old a proof is has no part in it: that changes without any event.
    const AgeOf fresh = [](const EvidenceRef &) { return std::chrono::milliseconds(0); };
    const QList<Foretold> failures = failuresOf(snapshot, replicationOf(snapshot));
    const Verdict verdict = nextFailureVerdict(failures, fresh);
    if (verdict.state == VerdictState::Unknown || verdict.state == m_judged)
        return std::nullopt;
    const VerdictState before = std::exchange(m_judged, verdict.state);
    const bool good = verdict.state == VerdictState::Ok;
    if (before == VerdictState::Unknown || (!good && rank(verdict.state) < rank(before)))
        return std::nullopt;
    const Foretold *worst = firstWith(failures, &Foretold::state, verdict.state);
    return Event{EventKind::Service,
                 verdict.state,
                 {},
                 {},
                 good ? Message::tr("the cluster would survive its next failure again")
                      : wouldHappen(*worst),
                 verdict.evidence.value(0)};
}
} // namespace Core
