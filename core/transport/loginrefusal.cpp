// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/loginrefusal.h"

#include "core/base/messagecatalog.h"
#include "core/transport/keytypes.h"

#include <QFileInfo>

#include <libssh/libssh.h>

#include <algorithm>

namespace Core
{
namespace
{
constexpr auto rsaNeedsLegacyText = QT_TRANSLATE_NOOP(
    "Core",
    "Login to %1 as %2 failed. The server accepts these key types: %3. For an RSA key, allow "
    "legacy algorithms for this machine");
constexpr auto wrongOldKeyTypeText = QT_TRANSLATE_NOOP(
    "Core",
    "Login to %1 as %2 failed. The server does not accept %4 keys. Use an authorized key of one of "
    "these types: %3. RSA also requires legacy algorithms for this machine");

// Uses the names that ssh prints: "Permission denied (publickey,password)".
QString authMethodNames(int methods)
{
    constexpr std::pair<int, const char *> names[] = {
        {SSH_AUTH_METHOD_PUBLICKEY, "publickey"},
        {SSH_AUTH_METHOD_PASSWORD, "password"},
        {SSH_AUTH_METHOD_INTERACTIVE, "keyboard-interactive"},
        {SSH_AUTH_METHOD_GSSAPI_MIC, "gssapi-with-mic"},
        {SSH_AUTH_METHOD_HOSTBASED, "hostbased"},
    };
    QStringList found;
    for (const auto &[method, name] : names) {
        if ((methods & method) != 0)
            found << QString::fromLatin1(name);
    }
    return found.isEmpty() ? QStringLiteral("-") : found.join(QStringLiteral(", "));
}

bool isPasswordMethod(const QString &methodName)
{
    return methodName == QStringLiteral("password")
        || methodName == QStringLiteral("keyboard-interactive");
}

const char *loginRefusalText(const RefusedLogin &login)
{
    const bool secretTried
        = std::any_of(login.tried.cbegin(), login.tried.cend(), isPasswordMethod);
    if (login.oldSignatures == OldSignatures::PerhapsForbidden
        && login.triedKeyTypes.contains(rsaKeyType))
        return QT_TRANSLATE_NOOP("Core",
                                 "Login to %1 as %2 failed. Tried: %3. Accepted methods: %4. This "
                                 "computer's crypto policy may forbid old RSA signatures. Use an "
                                 "ECDSA key, or run update-crypto-policies --set DEFAULT:SHA1");
    if (login.detail.contains(QLatin1String("Too many authentication failures")))
        return QT_TRANSLATE_NOOP(
            "Core",
            "Login to %1 as %2 failed after too many attempts. Tried: %3. Accepted methods: %4. "
            "Choose a key file for this machine so that it is offered first");
    if (secretTried)
        return QT_TRANSLATE_NOOP(
            "Core",
            "Login to %1 as %2 failed. Tried: %3. Accepted methods: %4. Check the user name, and "
            "that sshd allows this login method (PermitRootLogin)");
    return QT_TRANSLATE_NOOP(
        "Core",
        "Login to %1 as %2 failed. Tried: %3. Accepted methods: %4. Choose another key file, or "
        "check that the server has this key in ~/.ssh/authorized_keys and allows its type "
        "(PubkeyAcceptedAlgorithms)");
}
} // namespace

bool hasCryptoPolicy()
{
    return QFileInfo::exists(QStringLiteral("/etc/crypto-policies/config"));
}

Message keyTypeAdvice(const RefusedLogin &login)
{
    const QString separator = QStringLiteral(", ");
    QList<Argument> args{login.host, login.user, login.acceptedKeyTypes.join(separator)};
    const bool rsaNeedsLegacy = login.oldSignatures == OldSignatures::NotAllowed;
    if (rsaNeedsLegacy && login.triedKeyTypes.contains(rsaKeyType))
        return message(rsaNeedsLegacyText, args);
    const auto isAccepted
        = [&login](const QString &type) { return login.acceptedKeyTypes.contains(type); };
    if (login.acceptedKeyTypes.isEmpty() || login.triedKeyTypes.isEmpty()
        || std::ranges::any_of(login.triedKeyTypes, isAccepted))
        return {};
    args << login.triedKeyTypes.join(separator);
    if (rsaNeedsLegacy)
        return message(wrongOldKeyTypeText, args);
    return Message::tr("Login to %1 as %2 failed. The server does not accept %4 keys. Use an "
                       "authorized key of one of these types: %3",
                       args);
}

Message onlyLegacyAlgorithmsMessage()
{
    return Message::tr("%1 offers only legacy SSH algorithms. To connect anyway, "
                       "allow legacy algorithms for this machine");
}

bool advisesLegacyAlgorithms(const Message &what)
{
    const QStringList codes{codeOf(onlyLegacyAlgorithmsMessage()),
                            codeOf(message(rsaNeedsLegacyText)),
                            codeOf(message(wrongOldKeyTypeText))};
    return codes.contains(codeOf(what));
}

Error loginRefusedError(const RefusedLogin &login)
{
    if (const Message advice = keyTypeAdvice(login); !advice.isEmpty())
        return {ErrorKind::AuthRefused, advice, login.detail};
    const QString accepted = authMethodNames(login.accepted);
    const bool takesKeys = (login.accepted & SSH_AUTH_METHOD_PUBLICKEY) != 0;
    Message what = !login.tried.isEmpty()
        ? message(loginRefusalText(login),
                  {login.host, login.user, login.tried.join(QStringLiteral(", ")), accepted})
        : message(
            takesKeys ? QT_TRANSLATE_NOOP(
                "Core",
                "%1 accepts only keys (%2), and none was found on this computer: choose a key file")
                      : QT_TRANSLATE_NOOP("Core",
                                          "%1 accepts only %2, which Binôme does not support. "
                                          "Allow keys or passwords in its sshd_config"),
            {login.host, accepted});
    // Some of the keys have an accepted type, so the advice applies to those.
    const auto isRejected
        = [&login](const QString &type) { return !login.acceptedKeyTypes.contains(type); };
    if (!login.acceptedKeyTypes.isEmpty() && std::ranges::any_of(login.triedKeyTypes, isRejected))
        what = Message::tr("%1. The server accepts these key types: %2",
                           {MessageList{what}, login.acceptedKeyTypes.join(QStringLiteral(", "))});
    return {ErrorKind::AuthRefused, what, login.detail};
}

Error unverifiedHostKeyError(const QString &host, bool hasPolicy, const QString &detail)
{
    return {
        ErrorKind::Refused,
        message(
            hasPolicy ? QT_TRANSLATE_NOOP(
                "Core",
                "The host key signature of %1 cannot be verified. This computer's crypto policy "
                "may forbid old signatures. Run update-crypto-policies --set DEFAULT:SHA1")
                      : QT_TRANSLATE_NOOP("Core",
                                          "The host key signature of %1 is invalid. This may be a "
                                          "man-in-the-middle attack"),
            {host}),
        detail};
}
} // namespace Core
