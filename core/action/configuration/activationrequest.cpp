// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/configuration/activationrequest.h"

#include "core/action/steps/steps.h"

#include <algorithm>

namespace Core
{
void addLintFindings(ActionPlan &plan, const LintResult &checked, LintResult running)
{
    for (Finding finding : checked.findings) {
        if (finding.severity == Severity::Note)
            continue;
        const auto same = std::ranges::find_if(running.findings, [&finding](const Finding &old) {
            return old.id == finding.id && old.text == finding.text;
        });
        if (finding.severity == Severity::Warning && same != running.findings.end()) {
            running.findings.erase(same);
            continue;
        }
        if (finding.severity == Severity::Error)
            finding.severity = Severity::Blocker;
        addFinding(plan, std::move(finding));
    }
}

quint32 highestVersionKnown(const ClusterSnapshot &snapshot)
{
    quint32 highest = 0;
    for (const Machine &machine : snapshot.machines) {
        if (machine.quorum.value)
            highest = std::max(highest, quint32(std::max(0, machine.quorum.value->configVersion)));
        if (machine.configuration.value)
            highest = std::max(highest, machine.configuration.value->version.value_or(0));
    }
    return highest;
}
} // namespace Core
