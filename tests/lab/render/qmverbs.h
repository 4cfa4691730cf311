// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "commands.h"

namespace Lab
{

// Runs a modifying qm verb on a guest whose configuration is on this node. Returns nullopt for any
// other verb. Source of the texts and the order of checks: qemu-server of Proxmox VE 3.
std::optional<Answer> qmVerb(const Call &call, const Guest &guest);

} // namespace Lab
