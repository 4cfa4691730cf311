// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/verbs/endstate.h"

// An end state in words, for the window and for binomectl.
namespace Core
{
Message locationText(const GuestEndState &guest); // "on node2", "stopped"

struct EndStateRow {
    Message subject;
    Message before; // empty: not shown
    Message after;
    VerdictState state = VerdictState::Unknown; // of a predicted verdict
};
// The guests that change, one row for the others, the members, the votes and the verdicts.
QList<EndStateRow> rowsOf(const EndState &end);
} // namespace Core
