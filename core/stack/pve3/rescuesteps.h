// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/stack/pve3/rescueplan.h"

// For the planner of rescues alone. The steps keep what they need.
namespace Core
{
struct RescueTarget {
    RescueRequest wish;
    QList<NodeName> reached; // nodes that answer, the wish's own first
    QList<NodeName> off; // the others
    QByteArray openedSha256; // of /etc/pve/cluster.conf on the wish's node
    quint32 version = 0;
    bool votesRise = false; // cman counts by the new file at once, and would stand still again
};
std::vector<Step> peersOffSteps(const RescueTarget &target);
std::vector<Step> localModeSteps(const RescueTarget &target);
} // namespace Core
