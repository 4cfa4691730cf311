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

QString stagesDoneText(const Core::SetupChecks &checks)
{
    if (!checks.state())
        return {};
    const qint64 done = std::ranges::count_if(checks.stages(), [](const Core::StageStatus &status) {
        return status.report.state == Core::StageState::Done;
    });
    return Core::rendered(
        Core::Message::tr("Setup: %1 of %2 stages done", {done, qint64(checks.stages().size())}));
}

QList<Core::StageStatus>::const_iterator firstOpenStage(const QList<Core::StageStatus> &stages)
{
    const auto pending = std::ranges::find_if(stages, [](const Core::StageStatus &status) {
        return status.report.state == Core::StageState::Ready
            || status.report.state == Core::StageState::Blocked;
    });
    if (pending != stages.end())
        return pending;
    return std::ranges::find_if(stages, [](const Core::StageStatus &status) {
        return status.report.state != Core::StageState::Done;
    });
}
} // namespace Gui
