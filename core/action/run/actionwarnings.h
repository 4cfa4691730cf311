// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/health/finding.h"
#include "core/plan/jobstages.h"
#include "core/plan/plan.h"
#include "core/store/outcome.h"

// The warnings that the engine adds to a running action.
namespace Core::ActionWarnings
{
Finding warningFromError(const QString &id, const Error &error);
Finding unconfirmedResultWarning(
    const Error &error); // the reply was lost, or the effect is not visible yet
Finding writeWarning(const Error &error); // for the audit log or the lock file
bool isWriteWarning(const Finding &finding);
Finding recoverySkippedWarning(const Message &stepTitle);
QList<Finding> leftoverWarnings(const ActionPlan &plan, const Outcome &outcome, int lastBegunStep);
StopPoint stopPointOf(const Outcome &outcome, int lastBegunStep);
} // namespace Core::ActionWarnings
