// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>

// Marks that mail clients, logs and terminals add before or between lines of output.
namespace Core
{
// Each function returns the length of such a mark at the start of a line, or 0. A mark counts only
// if most lines of the text have one, because a single one may be the continuation of a wrapped
// line.
qsizetype quoteMarkLength(QByteArrayView line); // "> " or "| " in a mail
qsizetype bulletMarkLength(QByteArrayView line); // "- ", "* " or "+ " in a list
qsizetype timestampMarkLength(QByteArrayView line); // a time, and "n1 status[4711]: " of syslog
// The length of a timestamp that precedes a log's own timestamp, or 0.
qsizetype outerTimestampLength(QByteArrayView line);

// Removes the markup that a forum or a ticket system puts around code.
QByteArrayView withoutCodeMarks(QByteArrayView line);
// Whether the line is a pager's prompt, tmux's status line, a password prompt or forum markup. No
// cluster tool prints these.
bool isTerminalArtifact(QByteArrayView line);
} // namespace Core
