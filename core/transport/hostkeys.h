// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"

#include <QByteArrayList>

// The known-hosts policy. Uses OpenSSH's file format (sshd(8), "SSH_KNOWN_HOSTS FILE FORMAT"),
// parsed more strictly. Pure, except for the two functions that take a path. Any thread.
namespace Core
{
struct HostKey {
    QByteArray blob; // as on the wire (RFC 4253, 6.6)
    QByteArray type() const; // "ssh-ed25519"; empty if the blob is invalid
    QString sha256() const; // "SHA256:..." as OpenSSH prints it
    QString md5() const; // "aa:bb:..." as OpenSSH before 6.8 prints it
    friend bool operator==(const HostKey &, const HostKey &) = default;
};

enum class HostKeyVerdict : quint8 {
    Known,
    Unknown, // no key is stored, so the user is prompted
    Changed, // a different key of this type is stored
    // Only keys of other types are stored. This is as dangerous as Changed, so there is no prompt.
    OtherType,
    Revoked, // the key is marked as revoked
};
struct HostKeyCheck {
    HostKeyVerdict verdict = HostKeyVerdict::Unknown;
    QList<HostKey> recorded; // all stored keys for this host
};

// Checks the key of `host` (a name or address as the user entered it) at `port`. Fails with Storage
// and the line if any line is invalid, because a damaged entry must not count as unknown.
Expected<HostKeyCheck> checkAgainstKnownHosts(const QByteArray &knownHosts, const QString &host,
                                              int port, const HostKey &key);

// Returns the key types stored for the host, which the negotiation should prefer.
Expected<QByteArrayList> recordedKeyTypes(const QByteArray &knownHosts, const QString &host,
                                          int port);

// The valid lines that apply to the host. OpenSSH skips invalid lines, so its files may have some.
QByteArray validLinesFor(const QByteArray &knownHosts, const QString &host, int port);

// Returns the file's text, or an empty text if it does not exist. Fails with Storage if it cannot
// be read.
Expected<QByteArray> readKnownHosts(const QString &path);

// Adds the key and any revocations, atomically, under a lock shared with other processes; a new
// file is readable by its owner only. Storage on I/O errors.
Expected<void> appendKnownHost(const QString &path, const QString &host, int port,
                               const HostKey &key, const QList<HostKey> &revoked = {});
} // namespace Core
