// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QStringList>

// The types of SSH keys, by the names that users know. Pure; any thread.
namespace Core
{
inline constexpr QStringView rsaKeyType = u"RSA";

// "RSA", "ECDSA", "Ed25519", "ECDSA-SK" or "Ed25519-SK" for the name of a key, a certificate or a
// signature algorithm. Empty for any other name.
QString keyTypeOf(const QByteArray &algorithm);

// The types that a server accepts for a login; empty if unknown. `openSshVersion` is in the format
// of SSH_VERSION_INT, or 0 for another server. `announced` is its server-sig-algs (RFC 8308).
QStringList acceptedKeyTypes(int openSshVersion, const QByteArray &announced);
} // namespace Core
