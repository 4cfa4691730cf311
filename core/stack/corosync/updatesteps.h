// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/parse/updaterecord.h"
#include "core/stack/corosync/updatestack.h"

namespace Core
{
// The part of a rolling update that concerns one node.
struct UpdateTurn {
    NodeName node;
    UpdatePhase from = UpdatePhase::Upgrading;
    PackageSurvey survey = {};
};

// `record` provides the guests and modules. `stack` must outlive the steps.
void addUpdateSteps(ActionPlan &plan, const UpdateStack &stack, const UpdateRecord &record,
                    const QList<UpdateTurn> &turns, const ClusterSnapshot &snapshot);
Step removeUpdateRecordStep(const QList<NodeName> &nodes);
} // namespace Core
