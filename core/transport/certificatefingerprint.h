// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/transport/questions.h"

// A BMC's TLS certificate is trusted like a host key, with a fingerprint of the same form.
namespace Core
{
inline constexpr auto certificateKeyType = "X.509"; // HostKeyQuestion::keyType
bool isCertificatePrompt(const HostKeyQuestion &question);

QString certificateFingerprint(const QByteArray &der); // "SHA256:" and Base64 without padding
QString hexFingerprint(const QString &fingerprint); // "AB:CD:…", as browsers and openssl show it
// Accepts either form. Empty if the text is not a SHA-256 fingerprint.
QString parseFingerprint(const QString &text);
} // namespace Core
