// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/pacemaker.h"
#include "core/model/facts/pacemakerconfig.h"
#include "core/model/health/problem.h"

namespace Core
{
// Says why a resource is stopped or has failed: a failed operation, the bans that moves have left,
// or that Pacemaker does not manage it.
void addPacemakerCauses(Problems &problems, const PacemakerStatus &status);
// Blames an interrupted replication on a failed operation of the resource that manages it.
void addDrbdAgentCauses(Problems &problems, const PacemakerStatus &status,
                        const PacemakerConfig &config);
} // namespace Core
