// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pmxcfsfile.h"

#include "core/action/configuration/nodeconffile.h"
#include "core/setup/setupsteps.h"

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// The checksum catches input that was cut short by a lost connection.
constexpr auto pmxcfsWriteScript = R"sh(mkdir -p "${1%/*}" || exit
new=$1.binome
trap 'rm -f "$new"' EXIT
trap 'exit 1' HUP INT PIPE TERM
read -r sum && cat >"$new" && echo "$sum  $new" | sha256sum -c --status && mv -f "$new" "$1")sh";
} // namespace

Command pmxcfsWriteCommand(const QString &path, const QByteArray &content)
{
    Command command = shellCommand(pmxcfsWriteScript, {path}, sha256Of(content) + '\n' + content);
    command.shownAs = previewOf(commandLine({u"cp"_s, u"/dev/stdin"_s, path}));
    return command;
}
} // namespace Core
