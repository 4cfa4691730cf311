// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/verbkind.h"

#include <optional>

namespace Core
{
// The action that fixes a problem. Its node, guest or resource is in the Problem.
struct Remedy {
    // No single verb expresses these, because the user has something to choose.
    enum Choice : quint8 {
        None,
        RepairSplitBrain,
        ResumeJob, // the subject is the job's id; it can also be abandoned
        AbandonJob
    };

    constexpr Remedy(Choice ofUser = None) : choice(ofUser) { }
    constexpr Remedy(VerbKind kind) : verb(kind) { }

    std::optional<VerbKind> verb = {};
    Choice choice = None;

    friend bool operator==(const Remedy &, const Remedy &) = default;
};
} // namespace Core
