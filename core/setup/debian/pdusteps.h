// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/steps.h"
#include "core/setup/stage.h"

// The survey and steps of the second fencing level under Pacemaker. Each node uses the other's
// outlet.
namespace Core
{
QByteArray pduSurvey(const SetupSpec &spec, const NodeName &node);

Step storePduPasswordStep(const SetupSpec &spec, const NodeName &victim, const Password &password);
// Cycles the outlet without Pacemaker, which would trust a wrong outlet. The device and the levels
// are added only after the node has rebooted.
std::vector<Step> pduTestSteps(const SetupSpec &spec, const NodeName &victim, const QString &bootId,
                               const QString &firstDevice);
Step removePduStep(const SetupSpec &spec, const NodeName &victim);
} // namespace Core
