// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/pacemaker.h"

// A held node is a member and receives its copy of the data, but runs no guest. The hold consists
// of location constraints, so every console sees it and it outlasts a reboot.
namespace Core
{
enum class NodeHold : quint8 {
    None,
    Returning,
    NewSystem, // also lacks its proofs, which only the stage replace-node provides
};

NodeHold holdOf(const NodeName &node, const PacemakerStatus &status);
QString holdIdPrefix(NodeHold hold); // of the constraints; stored, so it never changes
} // namespace Core
