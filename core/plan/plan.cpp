// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/plan/plan.h"

#include "core/model/facts/firstof.h"

#include <algorithm>

namespace Core
{
namespace
{
// Backups and replications start and end all the time, and the steps wait for them.
QList<Finding> withoutBusyNotes(QList<Finding> findings)
{
    findings.removeIf([](const Finding &finding) {
        return finding.severity == Severity::Note && finding.id.endsWith(u".busy");
    });
    return findings;
}
} // namespace

const Clock &Shell::clock() const
{
    static const SystemClock system;
    return system;
}

bool ActionPlan::blocked() const
{
    return firstWith(findings, &Finding::severity, Severity::Blocker);
}

int ActionPlan::pointOfNoReturnStep() const
{
    const auto step = std::ranges::find_if(
        steps, [](const Step &candidate) { return candidate.info.pointOfNoReturn; });
    return step == steps.cend() || confirmation.kind == ConfirmationKind::OneClick
        ? -1
        : int(step - steps.cbegin());
}

bool ActionPlan::isMonitoringStep(int step) const
{
    if (step < 0 || step >= int(steps.size()))
        return false;
    const StepInfo &info = steps[size_t(step)].info;
    return info.mayStopWatching && (step > 0 || info.pointOfNoReturn);
}

bool ActionPlan::sameAs(const ActionPlan &other) const
{
    // A note is informational, and its figures (such as resync progress) change by themselves.
    const auto sameFinding = [](const Finding &a, const Finding &b) {
        const bool sameText = a.severity == Severity::Note
            ? QByteArrayView(a.text.source) == QByteArrayView(b.text.source)
            : a.text == b.text;
        return a.id == b.id && a.severity == b.severity && sameText;
    };
    return title == other.title && touches == other.touches && confirmation == other.confirmation
        && needs == other.needs && changes.guests == other.changes.guests && tables == other.tables
        && std::ranges::equal(withoutBusyNotes(findings), withoutBusyNotes(other.findings),
                              sameFinding)
        && std::ranges::equal(steps, other.steps, {}, &Step::info, &Step::info);
}
} // namespace Core
