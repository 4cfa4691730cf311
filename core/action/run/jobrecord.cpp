// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/run/jobrecord.h"

#include "core/action/steps/steps.h"
#include "core/base/nodescript.h"
#include "core/model/facts/jobjson.h"

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
constexpr auto jobRecordPrelude = "umask 022; file=$BINOME_ROOT$1\n";
constexpr auto storeJobRecordScript
    = R"sh(mkdir -p "${file%/*}" && cat >"$file.new" && flush "$file.new" &&
mv -f "$file.new" "$file" && flush "${file%/*}")sh";
constexpr auto removeJobRecordScript
    = R"sh([ ! -e "$file" ] || { rm -f "$file" && flush "${file%/*}"; })sh";

Command jobRecordCommand(const char *script, const QString &file)
{
    return scriptCommand(nodeScript(u"flush.sh"_s) + QString::fromLatin1(jobRecordPrelude)
                             + QString::fromLatin1(script),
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
