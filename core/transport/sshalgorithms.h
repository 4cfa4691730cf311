// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/transport/sshlibrary.h"

#include <QByteArrayList>

namespace Core
{
enum class AlgorithmMismatch : quint8 { OnlyLegacy, TooNew, Unsupported };
// Determines why a negotiation failed from the server's algorithm list in libssh's error.
AlgorithmMismatch algorithmMismatch(const QString &libraryError);

// Sets the algorithms that may be negotiated. The lists are explicit, because libssh's defaults
// differ between releases and distributions. `legacy` appends, at the lowest priority, the best
// that OpenSSH 6.0 (Debian 7, Proxmox VE 3) offers: SHA-1 signatures, diffie-hellman-group14-sha1,
// CBC ciphers, hmac-sha1, and RSA keys from 1024 bits. `preferredKeyTypes`: the host key types on
// record. Returns false if libssh supports nothing in one of the lists; its error says which.
bool setAlgorithms(ssh_session session, bool legacy, const QByteArrayList &preferredKeyTypes);
} // namespace Core
