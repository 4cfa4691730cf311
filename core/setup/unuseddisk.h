// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/surveyeddisk.h"
#include "core/setup/stage.h"

// The checks of the blank disks that setup writes to.
namespace Core
{
SurveyedDisk surveyedDisk(const MachineSurvey &survey);

// Lists the disks of both nodes, for a stage whose disk has not been chosen yet.
void listDisks(const SetupState &state, StageReport &report);
void listDisks(const SetupState &state, const QList<NodeName> &nodes, StageReport &report);
// Reports what was found on the disks of these nodes. Blocks unless each one is unused.
void checkUnusedDisks(const SetupState &state, const QList<NodeName> &nodes, StageReport &report);
void checkUnusedDisk(const NodeName &node, const QString &device, const SurveyedDisk &disk,
                     StageReport &report);
// Blocks if two replicas would differ in their logical sector size. DRBD passes each write to both
// disks, and one with larger sectors rejects the small ones. ZFS replication has no such limit.
void checkSectorSizes(const QMap<NodeName, int> &sizes, StageReport &report);
// The user must type the serial numbers, separated by a space.
void confirmWithSerials(const SetupState &state, const QList<NodeName> &nodes, ActionPlan &plan);
// The text that confirmWithSerials() asks for; none without nodes.
StageConfirmations diskConfirmations(const SetupState &state, const QList<NodeName> &nodes);
// Repeats every probe just before the step, and sends nothing unless the same disk is still unused.
Step withUnusedDiskCheck(const SetupState &state, const NodeName &node, Step step,
                         const QString &root = {});
} // namespace Core
