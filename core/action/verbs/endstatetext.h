// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/verbs/endstate.h"

// Display texts for an end state, used by the window and by binomectl.
namespace Core
{
Message locationText(const GuestEndState &guest); // "on node2", "stopped"

struct EndStateRow {
    Message subject;
    Message before; // not shown if empty
    Message after;
    VerdictState state = VerdictState::Unknown; // state of a predicted verdict
};
// The guests that change, one row for the others, the members, the votes and the verdicts.
QList<EndStateRow> endStateRows(const EndState &end);
} // namespace Core
