// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/unit/machineroot.h"

namespace Testing
{
// Simulates an overloaded node: `sleep` returns at once, and adds 30 s to the uptime.
inline void installSlowClock(const Box &node)
{
    node.write(QStringLiteral("/uptime"), "0\n");
    node.command(QStringLiteral("sleep"),
                 R"(cd "$BINOME_ROOT" && read -r now <uptime && echo $((now + 30)) >uptime)");
    node.command(QStringLiteral("cut"), R"(case $* in
*/proc/uptime) cat "$BINOME_ROOT/uptime" ;;
*) exec /usr/bin/cut "$@" ;;
esac)");
}

inline int slowClockSeconds(const Box &node)
{
    QFile file(node.root() + QStringLiteral("/uptime"));
    return file.open(QIODevice::ReadOnly) ? file.readAll().trimmed().toInt() : -1;
}
} // namespace Testing
