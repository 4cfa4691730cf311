// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/problem.h"

namespace Core
{
// Gives each problem the remedy and the next step of its type, unless it has its own.
void addDefaultFixes(Problems &problems);

Message stepsToMeet(RequirementKind requirement);
} // namespace Core
