// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/run/jobrecord.h"

#include "core/action/steps/steps.h"
#include "core/model/facts/jobjson.h"

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// The sync of an old coreutils flushes every device, and hangs on a suspended one. Proxmox VE 3 has
// Perl instead.
constexpr auto jobRecordPrelude = R"sh(umask 022; file=$BINOME_ROOT$1
flush() { perl -MIO::Handle -e 'open F, "<", shift and F->sync or exit 1' "$1" 2>/dev/null || sync "$1"; }
)sh";
constexpr auto storeJobRecordScript
    = R"sh(mkdir -p "${file%/*}" && cat >"$file.new" && flush "$file.new" &&
mv -f "$file.new" "$file" && flush "${file%/*}")sh";
constexpr auto removeJobRecordScript
    = R"sh([ ! -e "$file" ] || { rm -f "$file" && flush "${file%/*}"; })sh";

Command jobRecordCommand(const char *script, const QString &file)
{
    return scriptCommand(QString::fromLatin1(jobRecordPrelude) + QString::fromLatin1(script),
                         {file});
}
} // namespace

Command storeJobRecordCommand(const QString &file, const Job &job)
{
    Job record = job;
    record.intent.effects.clear(); // only a running job explains anything
    Command command = jobRecordCommand(storeJobRecordScript, file);
    command.input = jobText(record);
    return command;
}

Command removeJobRecordCommand(const QString &file)
{
    Command command = jobRecordCommand(removeJobRecordScript, file);
    command.shownAs = previewOf({u"rm"_s, {u"-f"_s, file}});
    return command;
}
} // namespace Core
