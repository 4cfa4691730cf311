// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/message.h"
#include "core/transport/sshlibrary.h"

#include <QByteArrayList>
#include <QStringList>

#include <optional>
#include <vector>

// The files in which a person keeps keys to log in with.
namespace Core
{
QStringList defaultKeyFiles(); // that are there, in the order in which they are tried

// Null: not readable, no key, or locked and `passphrase` (null: none) does not open it.
SshKey importedKey(const QString &path, const char *passphrase);
// The public half, which needs no passphrase; null: not known.
SshKey importedPublicKey(const QString &path);
// As the protocol has them, of the files where they are known.
QByteArrayList publicKeys(const QStringList &paths);

// The certificates in these files that were issued for this key.
std::vector<SshKey> certificatesFor(const SshKey &key, const QStringList &files);
// A copy of a private key that logs in with the certificate. Null on failure.
SshKey withCertificate(const SshKey &key, const SshKey &certificate);

bool isFidoKey(const QString &path); // a private key that only its token can use
// What to do if one of the files is a FIDO key. Without files, the default ones are checked.
std::optional<Message> fidoKeyAdvice(QStringList paths);

// What to do if the file is a PuTTY key or a public key; none for any other file.
std::optional<Message> wrongKeyFormat(const QString &path);
} // namespace Core
