// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/secretpatterns.h"

namespace Core
{
using namespace Qt::StringLiterals;

QString secretNamePattern()
{
    return uR"((?:passw\w*|passphrase|secret|community|hexadecimal[_-]kg)"
           uR"(|(?:api|access|secret)[_-]?key|(?:api|access|auth|session)[_-]?token))"_s;
}

namespace
{
// Each of these is followed by a secret.
constexpr QStringView shortSecretOption = uR"((?:\b|_)(?:pass|pwd|token|psk)=)";
constexpr QStringView cifsUserOption = uR"(\buser(?:name)?=[^ ,%"]+%)";
constexpr QStringView urlUser = uR"(://[^ /:@"]*:)";
constexpr QStringView authorizationHeader = uR"(Authorization: *\w+[ =])";

QList<QRegularExpression> embeddedSecretForms()
{
    // A number after "token=" is corosync's timeout.
    const QStringList patterns{
        uR"((\svalue=")(?=[^"\n]*(?:%1))[^"\n]+)"_s.arg(embeddedSecretPattern()),
        uR"((%1|%2|%3)(?!(?<=token=)\d+(?![\w-]))[^\s"'<>]+)"_s.arg(
            shortSecretOption, cifsUserOption, authorizationHeader),
        uR"((%1)[^\s/"]+(?=@))"_s.arg(urlUser), uR"re(("token"\s*:\s*")[^"\n]+)re"_s};
    QList<QRegularExpression> forms;
    for (const QString &pattern : patterns)
        forms << QRegularExpression(pattern, QRegularExpression::CaseInsensitiveOption);
    return forms;
}
} // namespace

QString embeddedSecretPattern()
{
    return uR"(%1(?:&quot;)? *[=:]|--%1 |%2|%3|%4[^ /"]+@|%5|ipmitool[^"]* -[Pky])"_s.arg(
        secretNamePattern(), shortSecretOption, cifsUserOption, urlUser, authorizationHeader);
}

const QList<QRegularExpression> &otherSecretForms()
{
    static const QList<QRegularExpression> forms = [] {
        const QString quotedValue = uR"((?:(?<=")[^"\n]+|(?<=')[^'\n]+))"_s;
        const QString anyValue = uR"((?:%1|[^\s"']\S*))"_s.arg(quotedValue);
        const QString attributes = uR"((?:\s+[\w-]+=(?:"[^"]*"|'[^']*'))*?\s+)"_s;
        // Resource agents choose their own parameter names. "token" is a secret only in the CIB.
        const QString cibName
            = uR"(name=["'][\w.-]*(?:%1|pass|pwd|token|key)(?<!_script)["'])"_s.arg(
                secretNamePattern());
        const QString cibParameter
            = uR"((<nvpair(?=%1%2)%1value=["'])%3)"_s.arg(attributes, cibName, quotedValue);
        const QString corosyncKey = uR"((^[ \t#+-]*key[ \t]*:[ \t]*|\btotem\.key \(str\) = )\S+)"_s;
        const QString drbdSecret = uR"((shared-secret\s+["']))"_s + quotedValue;
        QList<QRegularExpression> all{
            QRegularExpression(cibParameter, QRegularExpression::CaseInsensitiveOption),
            QRegularExpression(corosyncKey, QRegularExpression::MultilineOption),
            QRegularExpression(drbdSecret)};
        for (const QString &option : {u"-P"_s, u"-k"_s, u"-y"_s}) // the password and the Kg key
            all << QRegularExpression(
                uR"((ipmitool\b[^\n]*?\s%1\s*["']?)%2)"_s.arg(option, anyValue));
        return all + embeddedSecretForms();
    }();
    return forms;
}
} // namespace Core
