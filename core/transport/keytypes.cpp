// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/keytypes.h"

#include <libssh/libssh.h>

namespace Core
{
using namespace Qt::StringLiterals;

QString keyTypeOf(const QByteArray &algorithm)
{
    const QString token = algorithm.contains("sk-") ? u"-SK"_s : QString();
    if (algorithm.contains("ed25519"))
        return u"Ed25519"_s + token;
    if (algorithm.contains("ecdsa"))
        return u"ECDSA"_s + token;
    return algorithm.contains("rsa") ? rsaKeyType.toString() : QString();
}

QStringList acceptedKeyTypes(int openSshVersion, const QByteArray &announced)
{
    QStringList types;
    if (openSshVersion > 0 && openSshVersion < SSH_VERSION_INT(7, 4, 0)) { // no full announcement
        if (openSshVersion >= SSH_VERSION_INT(6, 5, 0))
            types << u"Ed25519"_s;
        if (openSshVersion >= SSH_VERSION_INT(5, 7, 0))
            types << u"ECDSA"_s;
        return types << rsaKeyType.toString();
    }
    for (const QByteArray &algorithm : announced.split(','))
        types << keyTypeOf(algorithm);
    types.removeAll(QString());
    types.removeDuplicates();
    // Some servers announce only their RSA signatures, for which the extension was made.
    if (openSshVersion <= 0 && types.size() == 1 && types.first() == rsaKeyType)
        return {};
    return types;
}
} // namespace Core
