// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/transport/sshendpoint.h"
#include "core/transport/sshlibrary.h"

#include <QByteArrayList>
#include <QStringList>

namespace Core
{
enum class AlgorithmMismatch : quint8 { OnlyLegacy, TooNew, Unsupported };
// Determines why a negotiation failed from the server's algorithm list in libssh's error.
AlgorithmMismatch algorithmMismatch(const QString &libraryError);

// The legacy algorithms that an option of ssh_config enables, given its lower-case keyword.
QStringList legacyAlgorithmsIn(const QString &keyword, const QString &value);
// Whether an RSA key may sign with SHA-1, by the profile or by the OpenSSH configuration.
bool allowsOldKeySignatures(const SshEndpoint &endpoint);

// Sets the algorithms that may be negotiated. The lists are explicit, because libssh's defaults
// differ between releases and distributions. Legacy algorithms come last, and are the best that
// OpenSSH 6.0 (Debian 7, Proxmox VE 3) offers: SHA-1 signatures, diffie-hellman-group14-sha1, CBC
// ciphers, hmac-sha1, and RSA keys from 1024 bits. The profile allows them all. The OpenSSH
// configuration allows those that it names, and with them the last two, which are defaults of ssh.
// `preferredKeyTypes`: the host key types on record. Returns false if libssh supports nothing in
// one of the lists; its error says which.
bool setAlgorithms(ssh_session session, const SshEndpoint &endpoint,
                   const QByteArrayList &preferredKeyTypes);
} // namespace Core
