// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

namespace Core
{
// Encrypts one 8-byte block with DES (FIPS 46-3) and an 8-byte key. DES is insecure: use it only
// for VNC passwords, which require it.
QByteArray desEncrypted(const QByteArray &key, const QByteArray &block);

// A viewer's response to a 16-byte challenge. Only the first eight bytes of the password are used.
// VNC reverses the bits of each key byte (RFC 6143, 7.2.2, and its erratum).
QByteArray vncResponse(const QByteArray &password, const QByteArray &challenge);

// The password in the vncpasswd file format, which every vncviewer reads. This is only obfuscation,
// because the key is the same everywhere.
QByteArray vncPasswordFile(const QByteArray &password);
} // namespace Core
