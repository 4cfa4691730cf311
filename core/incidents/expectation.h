// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/store/journalentry.h"

// Decides whether an action explains a problem, and until when. Every time is by this computer's
// clock. Pure.
namespace Core
{
// A mode, or a result that reduces the redundancy, is announced after this time.
constexpr std::chrono::hours plannedStateLasts{4};

struct Expectation {
    const JournalEntry *action = nullptr;
    QDateTime until; // may have passed
    bool isResult = false; // the problem is meant to outlast the action
};

// The action that was meant to cause a problem that began at `since`, with the latest deadline.
std::optional<Expectation> expectationOf(const QString &problem, int guest, const QDateTime &since,
                                         const QList<JournalEntry> &actions);

bool hasGoneWrong(const JournalEntry &action); // it has ended, and its result is not on its way
} // namespace Core
