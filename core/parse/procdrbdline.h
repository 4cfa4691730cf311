// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/parse/cursor.h"
#include "core/parse/procdrbd.h"

// Parsers for single lines of /proc/drbd, private to procdrbd.cpp. The cursor starts after the
// token that identifies the line. Each function may throw a failure.
namespace Core::ProcDrbdLine
{
void readDevice(Cursor &cursor, ProcDrbdDevice &device); // after "0: cs:"
bool startsCounters(const Cursor &cursor);
// Reads a line of counters, or part of one if a mail client wrapped it. `complete` is set if it
// ends like the line of a known release.
void readCounters(Cursor &cursor, DrbdCounters &counters, bool &complete);
void readProgress(Cursor &cursor, std::optional<SyncProgress> &progress); // at "["
void readFinishLine(Cursor &cursor, SyncProgress &progress); // after "finish:"
// Throws unless only blanks remain.
void expectEnd(Cursor &cursor);
} // namespace Core::ProcDrbdLine
