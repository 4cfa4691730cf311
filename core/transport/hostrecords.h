// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/transport/hostkeys.h"
#include "core/transport/sshendpoint.h"

namespace Core
{
// The keys stored for one host, in Binôme's known hosts file and in those of OpenSSH.
class HostRecords
{
public:
    // Fails with Storage if Binôme's own file is unreadable or damaged.
    static Expected<HostRecords> read(const SshEndpoint &endpoint);

    QByteArrayList keyTypes() const { return m_keyTypes; }
    // Returns true if a file has this key, and false if no file lists the host. Fails with
    // HostKeyChanged, naming the file, if the key is revoked or the files have only other keys.
    Expected<bool> verifyKey(const HostKey &key) const;
    Expected<void> add(const HostKey &key) const; // writes to Binôme's own file
    // Like add(), and revokes the host's other keys, so that the old system is refused if it boots
    // again. Returns false if the key is revoked, or is stored for another machine.
    bool replace(const HostKey &key) const;

private:
    struct File {
        QString path;
        QByteArray text;
    };
    Expected<void> checkRevocation(const HostKey &key) const;
    Error hostKeyMismatchError(const File &file, const HostKey &key,
                               const HostKeyCheck &check) const;

    QString m_name; // HostKeyAlias, or the host
    int m_port = 22;
    QList<File> m_files; // Binôme's own first
    QString m_revokedKeysFile;
    QByteArrayList m_keyTypes;
};

// Formats the types and SHA256 fingerprints of the keys for a message.
QString hostKeyFingerprints(const QList<HostKey> &keys);
} // namespace Core
