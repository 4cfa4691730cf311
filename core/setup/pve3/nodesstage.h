// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/setupsteps.h"
#include "core/setup/stage.h"

namespace Core::Pve3
{
inline constexpr Package ipmiPackage{"ipmitool", "ipmitool"};
inline constexpr Package iscsiPackage{"open-iscsi", "iscsiadm"};
inline constexpr Package drbdPackage{"drbd8-utils", "drbdadm"};
inline constexpr Package partedPackage{"parted", "parted"};

void checkHostname(const SetupState &state, const NodeName &node, StageReport &report);

// The Servers stage: checks names and clocks, and installs the packages on new nodes.
Stage nodesStage();
} // namespace Core::Pve3
