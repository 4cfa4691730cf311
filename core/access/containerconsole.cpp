// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/access/containerconsole.h"

#include "core/access/loginshell.h"

namespace Core
{
QString containerConsoleLine(int container, const QString &pressEnter)
{
    const QString script = QStringLiteral(
        R"sh(PATH=$PATH:/usr/sbin:/sbin; export PATH; [ "$(id -u)" = 0 ] && as= || as=sudo; )sh"
        R"sh($as pct console "$1" && exit; s=$?; printf '%s\n' "$2"; read -r key; exit $s)sh");
    return loginShellLine(scriptCommand(script, {QString::number(container), pressEnter}));
}
} // namespace Core
