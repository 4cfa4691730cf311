// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/setup/setupstatus.h"

#include <algorithm>

namespace Gui
{
namespace
{
// The Network stage passes with one link, but the user should see it before creating the cluster.
bool offersSecondLinkBefore(QList<Core::StageStatus>::const_iterator pending,
                            const QList<Core::StageStatus> &stages)
{
    return pending != stages.begin() && !pending->failingSince
        && std::ranges::count((pending - 1)->report.findings, QStringLiteral("setup.link.single"),
                              &Core::Finding::id)
        > 0;
}
} // namespace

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

bool isSetupUnfinished(const Core::SetupChecks &checks)
{
    return !checks.progress().isEmpty()
        || std::ranges::any_of(checks.stages(), [](const Core::StageStatus &status) {
               return status.report.state == Core::StageState::Ready
                   || status.report.state == Core::StageState::Blocked;
           });
}

qsizetype failingStageCount(const Core::SetupChecks &checks)
{
    return std::ranges::count(checks.stages(), Tone::Bad, stageTone);
}

QList<Core::StageStatus>::const_iterator firstOpenStage(const QList<Core::StageStatus> &stages)
{
    const auto pending = std::ranges::find_if(stages, [](const Core::StageStatus &status) {
        return status.report.state == Core::StageState::Ready
            || status.report.state == Core::StageState::Blocked;
    });
    if (pending != stages.end())
        return offersSecondLinkBefore(pending, stages) ? pending - 1 : pending;
    return std::ranges::find_if(stages, [](const Core::StageStatus &status) {
        return status.report.state != Core::StageState::Done;
    });
}

Core::NodeName nodeBeingReplaced(const Core::Stage &stage, const Core::SetupChecks &checks)
{
    const std::optional<Core::SetupState> &state = checks.state();
    if (!state || QLatin1StringView(stage.id) != u"replace-node")
        return {};
    for (const Core::NodeName &node : state->spec.nodeNames()) {
        if (!state->isConfigured(node))
            return node;
    }
    return {};
}
} // namespace Gui
