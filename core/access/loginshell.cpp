// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/access/loginshell.h"

#include <QRegularExpression>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// Between single quotes, fish interprets a backslash and csh an exclamation mark. Every shell
// accepts them outside the quotes, after a backslash.
QString quotedForLoginShell(QString word)
{
    static const QRegularExpression special(uR"(([\\'!]))"_s);
    if (!word.contains(special))
        return QString::fromUtf8(quoted(word));
    return u'\'' + word.replace(special, uR"('\\1')"_s) + u'\'';
}
} // namespace

QString loginShellLine(const Command &command)
{
    QStringList words{quotedForLoginShell(command.program)};
    for (const QString &argument : command.arguments)
        words << quotedForLoginShell(argument);
    return words.join(u' ');
}
} // namespace Core
