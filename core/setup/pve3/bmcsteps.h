// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

// Configures a BMC from its own node, through the IPMI driver.
namespace Core::Pve3
{
QList<Setting> bmcSettings();

// Whether setup could read the node's BMC from the node itself, or does not need to.
bool isBmcKnown(const SetupState &state, const SetupNode &node);
Step loadIpmiStep(const NodeName &node);
// Adds a blocker if setup would replace the BMC's address without the user's consent.
void checkBmc(const SetupState &state, const SetupNode &node, StageReport &report);
// Sets the address, and creates the user unless it exists. An existing user is never changed.
std::vector<Step> bmcSteps(const SetupState &state, const SetupNode &node,
                           const Password &password);
// Returns true if both ipmitool's command files and the fence agent accept this password.
bool isUsablePassword(const Password &password);
} // namespace Core::Pve3
