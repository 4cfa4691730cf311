// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/hostrecords.h"

#include "core/base/log.h"
#include "core/transport/revokedkeys.h"
#include "core/transport/sshsettings.h"

#include <QDir>
#include <QFileInfo>

namespace Core
{
Expected<HostRecords> HostRecords::read(const SshEndpoint &endpoint)
{
    const SshSettings settings = endpoint.settings ? *endpoint.settings : SshSettings();
    HostRecords records;
    records.m_revokedKeysFile = settings.revokedKeysFile;
    if (settings.hostKeyAlias.isEmpty()) {
        records.m_name = endpoint.host;
        records.m_port = endpoint.port;
    } else {
        records.m_name = settings.hostKeyAlias; // OpenSSH stores an alias without the port
    }
    const Expected<QByteArray> knownHostsText = readKnownHosts(endpoint.knownHostsFile);
    if (!knownHostsText)
        return tl::unexpected(knownHostsText.error());
    records.m_files << File{endpoint.knownHostsFile, *knownHostsText};
    for (const QString &path : settings.knownHostsFiles) {
        if (!QFileInfo(path).isFile())
            continue;
        const QByteArray text = readKnownHosts(path).value_or(QByteArray());
        records.m_files << File{path, validLinesFor(text, records.m_name, records.m_port)};
    }
    for (const File &file : std::as_const(records.m_files)) {
        const auto types = recordedKeyTypes(file.text, records.m_name, records.m_port);
        if (!types)
            return tl::unexpected(types.error());
        // Only the first file that lists the host counts: a later one may have outdated keys.
        if (records.m_keyTypes.isEmpty())
            records.m_keyTypes = *types;
    }
    return records;
}

// As in OpenSSH, a list that cannot be read revokes every key.
Expected<void> HostRecords::checkRevocation(const HostKey &key) const
{
    if (m_revokedKeysFile.isEmpty())
        return {};
    const Expected<QByteArray> content = readKnownHosts(m_revokedKeysFile);
    std::optional<bool> revoked;
    if (content && QFileInfo::exists(m_revokedKeysFile))
        revoked = isKeyRevoked(*content, key);
    if (!revoked)
        return failure(ErrorKind::HostKeyChanged,
                       Message::tr("The host key of %1 cannot be checked, because the "
                                   "RevokedHostKeys file %2 is missing or damaged",
                                   {m_name, QDir::toNativeSeparators(m_revokedKeysFile)}));
    if (*revoked)
        return tl::unexpected(
            hostKeyMismatchError({m_revokedKeysFile, {}}, key, {HostKeyVerdict::Revoked, {}}));
    return {};
}

Expected<bool> HostRecords::verifyKey(const HostKey &key) const
{
    if (const Expected<void> allowed = checkRevocation(key); !allowed)
        return tl::unexpected(allowed.error());
    bool known = false;
    std::optional<Error> changed;
    for (const File &file : m_files) {
        const Expected<HostKeyCheck> check = checkAgainstKnownHosts(file.text, m_name, m_port, key);
        if (!check)
            return tl::unexpected(check.error());
        if (check->verdict == HostKeyVerdict::Revoked)
            return tl::unexpected(hostKeyMismatchError(file, key, *check));
        if (check->verdict == HostKeyVerdict::Known)
            known = true;
        else if (check->verdict != HostKeyVerdict::Unknown && !changed)
            changed = hostKeyMismatchError(file, key, *check);
    }
    if (changed && !known)
        return tl::unexpected(*changed);
    return known;
}

Expected<void> HostRecords::add(const HostKey &key) const
{
    return appendKnownHost(m_files.first().path, m_name, m_port, key);
}

bool HostRecords::replace(const HostKey &key) const
{
    if (!checkRevocation(key) || m_files.first().text.contains(key.blob.toBase64()))
        return false;
    QList<HostKey> replaced;
    for (const File &file : m_files) {
        const Expected<HostKeyCheck> check = checkAgainstKnownHosts(file.text, m_name, m_port, key);
        if (!check || check->verdict == HostKeyVerdict::Revoked)
            return false;
        replaced << check->recorded;
    }
    // A full disk must not prevent the connection. The next one replaces the key again.
    if (const Expected<void> stored
        = appendKnownHost(m_files.first().path, m_name, m_port, key, replaced);
        !stored)
        qCWarning(lcSsh).noquote() << logText(stored.error().what);
    return true;
}

Error HostRecords::hostKeyMismatchError(const File &file, const HostKey &key,
                                        const HostKeyCheck &check) const
{
    const QString path = QDir::toNativeSeparators(file.path);
    const QString received = hostKeyFingerprints({key});
    if (check.verdict == HostKeyVerdict::Revoked)
        return {ErrorKind::HostKeyChanged,
                Message::tr("The host key of %1 is marked as revoked in %2: %3",
                            {m_name, path, received}),
                {}};
    return {ErrorKind::HostKeyChanged,
            Message::tr(
                "The host key of %1 does not match the one stored in %2. Stored: %3. Received: %4. "
                "This may be a man-in-the-middle attack, or the machine was reinstalled",
                {m_name, path, hostKeyFingerprints(check.recorded), received}),
            {}};
}

QString hostKeyFingerprints(const QList<HostKey> &keys)
{
    QStringList texts;
    for (const HostKey &key : keys)
        texts.append(QString::fromLatin1(key.type()) + u' ' + key.sha256());
    return texts.join(QStringLiteral(", "));
}
} // namespace Core
