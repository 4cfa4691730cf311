// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <optional>

namespace Core
{
// "[user@]host[:port]", as in ProxyJump. A user or port given here overrides the OpenSSH
// configuration.
struct SshDestination {
    QString user = {};
    QString host;
    std::optional<int> port = {};

    static SshDestination fromText(const QString &text);
    QString text() const;
    // OpenSSH inserts both names into shell commands unquoted (ProxyCommand, Match exec).
    bool isSafeForShell() const;
    friend bool operator==(const SshDestination &, const SshDestination &) = default;
};
} // namespace Core
