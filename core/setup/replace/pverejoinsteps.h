// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/replace/newnode.h"

// The steps that rejoin a reinstalled Proxmox VE node under its old name and ID. Neither the node
// nor the QDevice is ever removed, so the survivor keeps its quorum.
namespace Core
{
// The record in /etc/pve that names the node of the last replacement.
inline constexpr QStringView replacedNodeRecord = u"replaced";

std::vector<Step> pveRejoinSteps(const NewNode &node, const StageRequest &request);
// The steps after "pvecm add", which can be repeated.
std::vector<Step> afterPveRejoinSteps(const NewNode &node);
} // namespace Core
