// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/sshdestination.h"

#include <QRegularExpression>

namespace Core
{
using namespace Qt::StringLiterals;

SshDestination SshDestination::fromText(const QString &text)
{
    static const QRegularExpression hostAndPort(
        uR"(\A(?|\[([^\]]*)\]|([^:]*))(?::(\d{1,5}))?\z)"_s);
    QString rest = text.startsWith(u"ssh://") ? text.sliced(6) : text;
    SshDestination destination;
    if (const qsizetype at = rest.lastIndexOf(u'@'); at >= 0) {
        destination.user = rest.first(at);
        rest.remove(0, at + 1);
    }
    const QRegularExpressionMatch match = hostAndPort.match(rest);
    destination.host = match.hasMatch() ? match.captured(1) : rest;
    if (!match.captured(2).isEmpty())
        destination.port = match.captured(2).toInt();
    return destination;
}

QString SshDestination::text() const
{
    QString result = host.contains(u':') ? u"[%1]"_s.arg(host) : host;
    if (!user.isEmpty())
        result.prepend(user + u'@');
    if (port)
        result += u':' + QString::number(*port);
    return result;
}

bool SshDestination::isSafeForShell() const
{
    static const QRegularExpression hostName(uR"(\A[\w:][\w.:%+-]{0,254}\z)"_s,
                                             QRegularExpression::UseUnicodePropertiesOption);
    static const QRegularExpression login(uR"(\A(?:\w(?:\\?[\w.@+-]){0,254})?\z)"_s,
                                          QRegularExpression::UseUnicodePropertiesOption);
    return hostName.match(host).hasMatch() && login.match(user).hasMatch();
}
} // namespace Core
