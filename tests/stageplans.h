// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stages.h"
#include "tests/setupsample.h"

// Plans of the Debian setup stages, as text that tests can compare.
namespace StagePlans
{
using namespace Core;

inline ActionPlan planOf(const QString &stage, const SetupState &state,
                         StageDirection direction = StageDirection::Apply,
                         const BmcPasswords &passwords = {})
{
    const ClusterSnapshot snapshot = SetupSample::snapshot();
    return planStage(*stageNamed(stage), direction, {state, snapshot, passwords});
}

inline QString blockersOf(const ActionPlan &plan)
{
    QStringList ids;
    for (const Finding &finding : plan.findings) {
        if (finding.severity == Severity::Blocker && !ids.contains(finding.id))
            ids << finding.id;
    }
    return ids.join(u' ');
}

inline QString commandsOf(const ActionPlan &plan)
{
    QString text;
    for (const Step &step : plan.steps)
        text += step.info.preview + u'\n';
    return text;
}

inline void setFact(SetupState &state, const NodeName &machine, const char *name,
                    const QString &value)
{
    state.surveys[machine].facts[QLatin1StringView(name)]
        = value.isEmpty() ? QStringList() : QStringList{value};
}
} // namespace StagePlans
