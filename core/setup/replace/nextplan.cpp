// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/replace/nextplan.h"

#include "core/action/node/restoreplan.h"
#include "core/setup/pve/pvefacts.h"
#include "core/setup/replace/pverejoinsteps.h"
#include "core/setup/setupjob.h"
#include "core/stack/stacks.h"

namespace Core
{
using namespace Qt::StringLiterals;

Planner plannerAfterReplacementPlan(const SetupState &state, const ClusterSnapshot &snapshot)
{
    const Stage *stage = stageNamed(u"replace-node"_s, platformOf(state));
    if (!stage)
        return {};
    const StageReport report = checkStage(*stage, state);
    if (report.state == StageState::Ready && !report.needsPasswords)
        return jobPlanner(*stage, state.spec);
    const Verb restore{VerbKind::RestoreNode,
                       NodeName(pveRecord(state, replacedNodeRecord.toString()))};
    if (report.state != StageState::Skipped || restore.node.isEmpty()
        || hasNothingToRestore(planVerb(restore, snapshot)))
        return {};
    return std::bind_front(planVerb, restore);
}
} // namespace Core
