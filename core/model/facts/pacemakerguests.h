// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/guests.h"

namespace Core
{
bool isReportedByPacemaker(const Machine &node); // its own status is fresh
// Where Pacemaker's reports place a resource. Empty if they prove nothing.
std::optional<bool> runsAccordingToPacemaker(const Machine &node, int id,
                                             const ClusterSnapshot &snapshot);
bool isProvenIdleByPacemaker(const Machine &machine, const ClusterSnapshot &snapshot);
// Marks a resource that runs, or may run, on both nodes.
void classifyPacemakerResource(GuestView &guest, const ClusterSnapshot &snapshot);
} // namespace Core
