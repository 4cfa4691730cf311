// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/command.h"

#include <algorithm>

namespace Core
{
namespace
{
bool isPlainByte(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9')
        || QByteArrayView("-_./:,+@%=").contains(c);
}
} // namespace

Command scriptCommand(const QString &script, const QStringList &arguments, bool asRoot)
{
    const QString shell = QStringLiteral("sh");
    const QStringList words = QStringList{QStringLiteral("-c"), script, shell} + arguments;
    if (asRoot)
        return {QStringLiteral("sudo"), QStringList{QStringLiteral("-n"), shell} + words};
    return {shell, words};
}

QByteArray quoted(const QString &word)
{
    QByteArray bytes = word.toUtf8();
    if (const qsizetype nul = bytes.indexOf('\0'); nul >= 0)
        bytes.truncate(nul);
    // A word that contains "=" is quoted, or the first word could be read as an assignment.
    const bool plain = !bytes.isEmpty() && !bytes.contains('=')
        && std::all_of(bytes.cbegin(), bytes.cend(), isPlainByte);
    if (plain)
        return bytes;
    return '\'' + bytes.replace('\'', "'\\''") + '\'';
}

QByteArray shellLine(const Command &command)
{
    QByteArray line = quoted(command.program);
    for (const QString &argument : command.arguments)
        line += ' ' + quoted(argument);
    return line;
}

QByteArray shownLine(const Command &command)
{
    return command.shownAs.isEmpty() ? shellLine(command) : command.shownAs.toUtf8();
}
} // namespace Core
