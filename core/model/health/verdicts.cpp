// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/verdicts.h"

#include <QSet>

#include <algorithm>

namespace Core
{
int rank(VerdictState state)
{
    return state == VerdictState::Unknown ? 1 : state == VerdictState::Ok ? 0 : int(state);
}

bool isMilder(VerdictState a, VerdictState b)
{
    return rank(a) < rank(b);
}

Verdict worse(Verdict a, Verdict b)
{
    return rank(b.state) > rank(a.state) ? std::move(b) : std::move(a);
}

Verdict unknownStateVerdict(Message reason, const QList<EvidenceRef> &evidence)
{
    return {VerdictState::Unknown, Message::tr("Unknown"), std::move(reason), evidence};
}

void addEvidence(QList<EvidenceRef> &all, const QList<EvidenceRef> &more)
{
    for (const EvidenceRef &ref : more) {
        if (!all.contains(ref))
            all << ref;
    }
}

void addFinding(QList<Finding> &findings, const QString &id, const Verdict &verdict)
{
    if (verdict.state == VerdictState::Ok)
        return;
    Finding finding{id, Severity::Note, verdict.headline, verdict.evidence, {}, {}};
    if (verdict.state != VerdictState::Unknown)
        finding.severity = verdict.state == VerdictState::Bad ? Severity::Error : Severity::Warning;
    if (!verdict.reason.isEmpty() && !logText(verdict.headline).contains(logText(verdict.reason)))
        finding.text
            = Message::tr("%1: %2", {MessageList{verdict.headline}, MessageList{verdict.reason}});
    findings << finding;
}

} // namespace Core
