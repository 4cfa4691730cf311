// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"

#include <QStringList>

#include <chrono>
#include <memory>

namespace Core
{
struct SshSettings;

// The timeout of each phase. Only tests change the defaults.
struct SshTimes {
    // Applies separately to name lookup, TCP and key exchange.
    std::chrono::milliseconds connect{10'000};
    // For each server response during login. Longer than `connect`, because sshd first looks up the
    // client's name, and the name server is often down during an outage.
    std::chrono::milliseconds login{40'000};
    std::chrono::milliseconds keepalive{5'000}; // idle time before a keepalive is sent
    std::chrono::milliseconds silence{20'000}; // idle time before the connection counts as lost
    std::chrono::milliseconds boot{180'000}; // see BootingLogin
};

// The address and user to log in with. Contains no secret.
struct SshEndpoint {
    NodeName machine; // shown in prompts
    QString host; // name or address
    int port = 22;
    QString user = QStringLiteral("root");
    QString identityFile; // if empty, the agent and the default keys are used
    bool withoutAgent = false; // the agent's keys used up the server's allowed attempts
    bool withoutPassword = false; // see BootingLogin
    QString knownHostsFile; // if empty, Binôme's own file is used
    std::shared_ptr<const SshEndpoint> jump; // null for a direct connection
    bool legacyAlgorithms = false; // also SHA-1 signatures, old key exchanges, short RSA keys
    SshTimes times;
    // The name to look up in the OpenSSH configuration before connecting. If empty, there is no
    // lookup.
    QString configName = {};
    std::shared_ptr<const SshSettings> settings = {}; // the result of that lookup, or null
    // `configName` refers to this machine itself, so its HostName applies even if `host` differs.
    bool ownsAlias = false;
    // Hosts of the cluster's other machines. An alias must not resolve to them.
    QStringList otherHosts = {};
    // Fingerprints that the user has confirmed. Such a key replaces the stored ones.
    QStringList confirmedHostKeys = {};
};

// A connection error for this endpoint. In the message, %1 is its host and %2 its port.
inline Error sshError(const SshEndpoint &to, ErrorKind kind, Message what,
                      const QString &detail = {})
{
    what.args = {to.host, QString::number(to.port)};
    return {kind, what, detail};
}
} // namespace Core
