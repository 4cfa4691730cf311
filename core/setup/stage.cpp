// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/stage.h"

#include "core/model/health/raised.h"

#include <algorithm>

namespace Core
{
void StageReport::block(const char *id, Message text)
{
    const Finding blocker{
        .id = QString::fromLatin1(id), .severity = Severity::Blocker, .text = std::move(text)};
    if (raiseFinding(blocker))
        findings << blocker;
}

void StageReport::warn(const char *id, Message text)
{
    findings << Finding{
        .id = QString::fromLatin1(id), .severity = Severity::Warning, .text = std::move(text)};
}

void StageReport::note(const char *id, Message text)
{
    findings << Finding{
        .id = QString::fromLatin1(id), .severity = Severity::Note, .text = std::move(text)};
}

bool StageReport::isBlocked() const
{
    return std::ranges::count(findings, Severity::Blocker, &Finding::severity) > 0;
}

StageReport StageReport::withConclusion(StageState reached, Message text) const
{
    StageReport report = *this;
    report.state = isBlocked() ? StageState::Blocked : reached;
    report.summary = isBlocked() ? Message::tr("Needs attention") : std::move(text);
    return report;
}

StageReport waitingForClusterReport()
{
    return {.state = StageState::Waiting, .summary = Message::tr("Requires both nodes online")};
}

StageConfirmations bothNodesConfirmations(const SetupState &state)
{
    return {{state.spec.nodes[0].name.text(), state.spec.nodes[1].name.text()}};
}

StageConfirmations bothFenceTestsConfirmations(const SetupState &state)
{
    return {.texts = bothNodesConfirmations(state).texts, .areFenceTests = true};
}
} // namespace Core
