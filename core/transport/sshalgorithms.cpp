// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/sshalgorithms.h"

#include "core/transport/sshsettings.h"

#include <QRegularExpression>

#include <algorithm>

namespace Core
{
namespace
{
struct AlgorithmList {
    const char *keyword; // in ssh_config
    ssh_options_e first;
    ssh_options_e second; // the option for the other direction, or the same one
    const char *modern;
    const char *old;
};

constexpr auto macsKeyword = "macs";
constexpr auto userKeysKeyword = "pubkeyacceptedalgorithms";

const AlgorithmList lists[] = {
    {"hostkeyalgorithms", SSH_OPTIONS_HOSTKEYS, SSH_OPTIONS_HOSTKEYS,
     "ssh-ed25519,ecdsa-sha2-nistp256,ecdsa-sha2-nistp384,ecdsa-sha2-nistp521,rsa-sha2-512,"
     "rsa-sha2-256",
     "ssh-rsa"},
    {"kexalgorithms", SSH_OPTIONS_KEY_EXCHANGE, SSH_OPTIONS_KEY_EXCHANGE,
     "curve25519-sha256,curve25519-sha256@libssh.org,ecdh-sha2-nistp256,ecdh-sha2-nistp384,"
     "ecdh-sha2-nistp521,diffie-hellman-group18-sha512,diffie-hellman-group16-sha512,"
     "diffie-hellman-group-exchange-sha256,diffie-hellman-group14-sha256,"
     // libssh ignores these until it supports them.
     "mlkem768x25519-sha256,sntrup761x25519-sha512,sntrup761x25519-sha512@openssh.com",
     "diffie-hellman-group14-sha1,diffie-hellman-group1-sha1"},
    {"ciphers", SSH_OPTIONS_CIPHERS_C_S, SSH_OPTIONS_CIPHERS_S_C,
     "chacha20-poly1305@openssh.com,aes256-gcm@openssh.com,aes128-gcm@openssh.com,aes256-ctr,"
     "aes192-ctr,aes128-ctr",
     "aes256-cbc,aes192-cbc,aes128-cbc,3des-cbc"},
    {macsKeyword, SSH_OPTIONS_HMAC_C_S, SSH_OPTIONS_HMAC_S_C,
     "hmac-sha2-256-etm@openssh.com,hmac-sha2-512-etm@openssh.com,hmac-sha2-256,hmac-sha2-512",
     "hmac-sha1-etm@openssh.com,hmac-sha1"},
    {userKeysKeyword, SSH_OPTIONS_PUBLICKEY_ACCEPTED_TYPES, SSH_OPTIONS_PUBLICKEY_ACCEPTED_TYPES,
     "ssh-ed25519,ecdsa-sha2-nistp256,ecdsa-sha2-nistp384,ecdsa-sha2-nistp521,"
     "sk-ssh-ed25519@openssh.com,sk-ecdsa-sha2-nistp256@openssh.com,rsa-sha2-512,rsa-sha2-256,"
     "ssh-ed25519-cert-v01@openssh.com,ecdsa-sha2-nistp256-cert-v01@openssh.com,"
     "ecdsa-sha2-nistp384-cert-v01@openssh.com,ecdsa-sha2-nistp521-cert-v01@openssh.com,"
     "sk-ssh-ed25519-cert-v01@openssh.com,sk-ecdsa-sha2-nistp256-cert-v01@openssh.com,"
     "rsa-sha2-512-cert-v01@openssh.com,rsa-sha2-256-cert-v01@openssh.com",
     "ssh-rsa,ssh-rsa-cert-v01@openssh.com"},
};

bool allowsAnyLegacyAlgorithm(const SshEndpoint &endpoint)
{
    return endpoint.legacyAlgorithms
        || (endpoint.settings && !endpoint.settings->legacyAlgorithms.isEmpty());
}

QByteArrayList allowedAlgorithms(const AlgorithmList &list, const SshEndpoint &endpoint)
{
    QByteArrayList names = QByteArray(list.modern).split(',');
    if (!allowsAnyLegacyAlgorithm(endpoint))
        return names;
    if (endpoint.legacyAlgorithms || QByteArrayView(list.keyword) == QByteArrayView(macsKeyword))
        return names + QByteArray(list.old).split(',');
    for (const QString &name :
         endpoint.settings->legacyAlgorithms.value(QString::fromLatin1(list.keyword)))
        names << name.toLatin1();
    return names;
}

// "ssh-rsa" is a key type in known_hosts, but in the negotiation it means only SHA-1 signatures.
bool algorithmUsesKeyType(const QByteArray &algorithm, const QByteArray &keyType)
{
    return algorithm == keyType || (keyType == "ssh-rsa" && algorithm.startsWith("rsa-sha2-"));
}

QByteArray joinPreferredFirst(QByteArrayList algorithms, const QByteArrayList &keyTypes)
{
    std::stable_partition(algorithms.begin(), algorithms.end(), [&](const QByteArray &algorithm) {
        return std::any_of(keyTypes.cbegin(), keyTypes.cend(), [&](const QByteArray &type) {
            return algorithmUsesKeyType(algorithm, type);
        });
    });
    return algorithms.join(',');
}
} // namespace

AlgorithmMismatch algorithmMismatch(const QString &libraryError)
{
    static const QRegularExpression serverList(QStringLiteral("server \\[([^\\]]*)"));
    static const QRegularExpression postQuantum(QStringLiteral("sntrup|mlkem|mldsa"));
    const QByteArray offered = serverList.match(libraryError).captured(1).toLatin1();
    QByteArrayList legacy = QByteArray(lists[0].modern).split(','); // a short RSA host key
    for (const AlgorithmList &list : lists)
        legacy << QByteArray(list.old).split(',');
    const auto isOffered = [names = offered.split(',')](const QByteArray &algorithmName) {
        return names.contains(algorithmName);
    };
    if (offered.isEmpty() || std::ranges::any_of(legacy, isOffered))
        return AlgorithmMismatch::OnlyLegacy;
    return QString::fromLatin1(offered).contains(postQuantum) ? AlgorithmMismatch::TooNew
                                                              : AlgorithmMismatch::Unsupported;
}

// ssh -G prints whole lists. The file itself may add to the default with "+" or "^", or remove from
// it with "-". hmac-sha1 is left out, because every ssh has it by default.
QStringList legacyAlgorithmsIn(const QString &keyword, const QString &value)
{
    const auto *list = std::ranges::find_if(lists, [&keyword](const AlgorithmList &candidate) {
        return keyword == QLatin1StringView(candidate.keyword);
    });
    if (list == std::end(lists) || keyword == QLatin1StringView(macsKeyword)
        || value.startsWith(u'-'))
        return {};
    const bool adds = value.startsWith(u'+') || value.startsWith(u'^');
    const QStringList patterns = value.mid(adds ? 1 : 0).split(u',');
    QStringList names = QString::fromLatin1(list->old).split(u',');
    names.removeIf([&patterns](const QString &name) {
        return std::ranges::none_of(patterns, [&name](const QString &pattern) {
            const QRegularExpression wildcard = QRegularExpression::fromWildcard(pattern);
            return wildcard.isValid() && wildcard.match(name).hasMatch();
        });
    });
    return names;
}

bool allowsOldKeySignatures(const SshEndpoint &endpoint)
{
    return endpoint.legacyAlgorithms
        || (endpoint.settings
            && endpoint.settings->legacyAlgorithms.contains(QString::fromLatin1(userKeysKeyword)));
}

bool setAlgorithms(ssh_session session, const SshEndpoint &endpoint,
                   const QByteArrayList &preferredKeyTypes)
{
    for (const AlgorithmList &list : lists) {
        const QByteArray names = joinPreferredFirst(
            allowedAlgorithms(list, endpoint),
            list.first == SSH_OPTIONS_HOSTKEYS ? preferredKeyTypes : QByteArrayList());
        if (ssh_options_set(session, list.first, names.constData()) != SSH_OK
            || ssh_options_set(session, list.second, names.constData()) != SSH_OK)
            return false;
    }
    const int shortestRsa = allowsAnyLegacyAlgorithm(endpoint) ? 1024 : 2048;
    return ssh_options_set(session, SSH_OPTIONS_RSA_MIN_SIZE, &shortestRsa) == SSH_OK;
}
} // namespace Core
