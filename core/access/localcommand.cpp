// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/access/localcommand.h"

#include "core/base/command.h"

#include <QRegularExpression>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// Backslashes are special only before a quotation mark, including the closing one.
QString quotedForWindows(QString word)
{
    static const QRegularExpression plain(uR"(\A[\w.:/@+=\[\]-]+\z)"_s);
    static const QRegularExpression backslashes(uR"((\\+)(?="|\z))"_s);
    if (plain.match(word).hasMatch())
        return word;
    word.replace(backslashes, uR"(\1\1)"_s);
    word.replace(u'"', uR"(\")"_s);
    return u'"' + word + u'"';
}
} // namespace

QString localCommandLine(const QString &program, const QStringList &arguments, CommandSyntax syntax)
{
    if (syntax == CommandSyntax::Posix)
        return QString::fromUtf8(shellLine({program, arguments}));
    QStringList words{quotedForWindows(program)};
    for (const QString &argument : arguments)
        words << quotedForWindows(argument);
    return words.join(u' ');
}
} // namespace Core
