// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/engine/actionrunner.h"

namespace Core
{
// Returns why the approval is insufficient, or nullopt if it is sufficient.
std::optional<Error> approvalTrouble(const Confirmation &wanted, const Approval &given);
} // namespace Core
