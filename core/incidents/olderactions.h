// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/store/journalentry.h"

namespace Core
{
// The intent of an audit entry. Entries of 1.0 store none, so theirs is derived from the verb or,
// for the setup, from the title.
JobIntent intentOf(const JournalEntry &action);
} // namespace Core
