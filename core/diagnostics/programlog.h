// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayList>

namespace Core
{
// Starts keeping the last 2000 log lines in memory, with likely secrets redacted. The previous
// message handler still receives them. Call it once, from the main thread.
void keepProgramLog();
QByteArrayList programLog(); // the oldest first; any thread
// For crash handlers: never allocates or blocks. Returns false, without passing any line, if the
// log is being written.
bool dumpProgramLog(void (*take)(const char *line, size_t size));
} // namespace Core
