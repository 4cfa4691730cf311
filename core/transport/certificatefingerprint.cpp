// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/certificatefingerprint.h"

#include <QCryptographicHash>
#include <QRegularExpression>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
QString fingerprintOfDigest(const QByteArray &digest)
{
    return u"SHA256:"_s + QString::fromLatin1(digest.toBase64(QByteArray::OmitTrailingEquals));
}
} // namespace

bool isCertificatePrompt(const HostKeyQuestion &question)
{
    return question.keyType == QLatin1String(certificateKeyType);
}

QString certificateFingerprint(const QByteArray &der)
{
    return fingerprintOfDigest(QCryptographicHash::hash(der, QCryptographicHash::Sha256));
}

QString hexFingerprint(const QString &fingerprint)
{
    const QByteArray digest = QByteArray::fromBase64(fingerprint.section(u':', 1).toLatin1());
    return QString::fromLatin1(digest.toHex(':').toUpper());
}

QString parseFingerprint(const QString &text)
{
    static const QRegularExpression base64(uR"(\ASHA256:[A-Za-z0-9+/]{43}\z)"_s);
    static const QRegularExpression hex(uR"(\A([0-9A-Fa-f]{2}[: ]?){32}\z)"_s);
    if (text.contains(base64))
        return text;
    return text.contains(hex) ? fingerprintOfDigest(QByteArray::fromHex(text.toLatin1()))
                              : QString();
}
} // namespace Core
