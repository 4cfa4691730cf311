// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/verdict.h"

#include <array>

namespace Core
{
// The requirements for restarting a guest on the surviving node.
enum class RequirementKind : quint8 {
    Quorum,
    HaManager,
    Fencing,
    Placement,
    Storage,
    Network,
    Memory
};
enum class RequirementState : quint8 { Met, NotMet, Unchecked };

struct Requirement {
    RequirementKind kind = RequirementKind::Quorum;
    RequirementState state = RequirementState::Unchecked;
    Message text; // for Unchecked, names the missing fact
    QList<EvidenceRef> evidence;
    Message steps = {}; // how to meet it, if the usual steps for its kind do not fit
    friend bool operator==(const Requirement &, const Requirement &) = default;
};

// The values used in JSON output.
inline const char *word(RequirementKind kind)
{
    constexpr std::array names{"quorum",  "ha-manager", "fencing", "placement",
                               "storage", "network",    "memory"};
    static_assert(names.size() == size_t(RequirementKind::Memory) + 1);
    return names[size_t(kind)];
}

inline const char *word(RequirementState state)
{
    constexpr std::array names{"met", "not-met", "unchecked"};
    return names[size_t(state)];
}
} // namespace Core
