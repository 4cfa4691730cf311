// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/hostfindings.h"
#include "core/plan/plan.h"
#include "core/setup/survey.h"

// Steps that fix operating system settings that interfere with the cluster. None of them interrupts
// a guest.
namespace Core
{
inline constexpr QStringView crmHandlerPath = u"/usr/local/sbin/binome-crm-handler";

// A node whose host checks did not run or did not finish is left out.
HostsByNode surveyedHosts(const SetupState &state);

Step installCrmHandlerStep(const NodeName &node);
// Makes the DRBD configuration call its Pacemaker handlers through crmHandlerPath.
Step useCrmHandlerStep(const NodeName &node);
Step disableLibvirtGuestsStep(const NodeName &node);
// One step for each node where unattended-upgrades can restart the cluster services.
std::vector<Step> limitUnattendedUpgradesSteps(const SetupState &state);
} // namespace Core
