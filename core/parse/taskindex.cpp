// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/taskindex.h"

#include "core/parse/cursor.h"

namespace Core
{
namespace
{
// "UPID:node:pid:pstart:starttime:type:id:user: [saved ]endtime status", with hexadecimal times.
// Source: PVE/RPCEnvironment.pm, active_workers.
std::optional<GuestTask> readTask(const Lines &lines)
{
    Cursor cursor = lines.cursor();
    if (!cursor.skip(QByteArrayView("UPID:")))
        throw cursor.failure(Message::tr("a task ID that starts with “UPID:”"));
    constexpr int fieldsBeforeType = 4;
    for (int i = 0; i < fieldsBeforeType; ++i)
        cursor.skipPast(":");
    const QByteArrayView type = cursor.until(':');
    cursor.skip(':');
    const std::optional<int> guest = number<int>(cursor.until(':'));
    if (!guest || *guest <= 0 || !cursor.skipPast(": "))
        return std::nullopt;
    if (!cursor.skip(QByteArrayView("0 ")))
        cursor.skip(QByteArrayView("1 "));
    const QByteArrayView end = cursor.word();
    quint32 endedAt = 0;
    if (end.size() != 8 || std::from_chars(end.begin(), end.end(), endedAt, 16).ptr != end.end())
        return std::nullopt;
    cursor.skipBlanks();
    const bool succeeded = beginsWithOneOf(cursor.rest(), "OK|WARNINGS");
    const bool isStart = isOneOf(type, "qmstart|vzstart");
    if (isStart ? !succeeded
                : !isOneOf(type, "qmstop|qmshutdown|qmigrate|vzstop|vzshutdown|vzmigrate"))
        return std::nullopt;
    return GuestTask{.guest = *guest, .endedAt = endedAt, .isStart = isStart};
}
} // namespace

Expected<GuestTasks> parseTaskIndex(QByteArrayView text)
{
    return parsed([text] {
        GuestTasks tasks;
        for (Lines lines(text); lines.nextFilled();) {
            lines.limit(tasks.size());
            if (const std::optional<GuestTask> task = readTask(lines))
                tasks << *task;
        }
        return tasks;
    });
}
} // namespace Core
