// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/setup/setupstatus.h"

#include <algorithm>

namespace Gui
{
Tone stageTone(const Core::StageStatus &status)
{
    const auto isNote
        = [](const Core::Finding &finding) { return finding.severity == Core::Severity::Note; };
    switch (status.report.state) {
    case Core::StageState::Unknown:
        return Tone::Unknown;
    case Core::StageState::Done:
        return std::ranges::all_of(status.report.findings, isNote) ? Tone::Ok : Tone::Warning;
    case Core::StageState::Blocked:
        return status.failingSince ? Tone::Bad : Tone::Warning;
    case Core::StageState::Ready:
        return status.failingSince ? Tone::Bad : Tone::Neutral;
    case Core::StageState::Waiting:
    case Core::StageState::Skipped:
        break;
    }
    return Tone::Neutral;
}

qsizetype failingStages(const Core::SetupChecks &checks)
{
    return std::ranges::count(checks.stages(), Tone::Bad, stageTone);
}
} // namespace Gui
