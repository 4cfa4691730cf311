// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"

#include <QUrl>
#include <QVersionNumber>

// The update check: the server's address and its notice of the latest version. Pure; any thread.
namespace Core
{
// {"version":"1.2.0","page":"https://..."}. Other keys are reserved for later releases.
struct ReleaseNotice {
    QVersionNumber version;
    QUrl page; // https, without a login
    friend bool operator==(const ReleaseNotice &, const ReleaseNotice &) = default;
};
constexpr Bytes largestReleaseNotice = fromKiB(64);

// Fails with ParseFailed if the notice is invalid.
Expected<ReleaseNotice> readReleaseNotice(const QByteArray &document);
// `currentVersion` is this program's version, such as "0.1.0".
bool isNewer(const QVersionNumber &offered, const QString &currentVersion);

// Validates the entered address: https, or http to this computer, for tests. Fails with Refused if
// it is empty, has another scheme, or contains a login.
Expected<QUrl> parseUpdateUrl(const QString &text);
bool isLoopbackUrl(const QUrl &address); // a loopback address, not a name
bool mayFollow(const QUrl &from, const QUrl &to); // for redirects: https may only lead to https

// Whether a day has passed since `lastCheckTime` (ISO 8601). Also true if that is invalid or in the
// future, as after the clock was set back.
bool isUpdateCheckDue(const QString &lastCheckTime, const QDateTime &now);
} // namespace Core
