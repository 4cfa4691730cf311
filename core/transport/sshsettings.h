// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/transport/sshendpoint.h"

#include <QMap>
#include <QStringList>

#include <optional>

namespace Core
{
// The options of ssh_config(5) that Binôme follows, for one host.
struct SshSettings {
    QString hostName;
    int port = 22;
    QString user;
    QString proxyJump;
    QString proxyCommand;
    bool proxyUseFdpass = false;
    QStringList identityFiles; // if empty, the default keys are used
    QStringList certificateFiles;
    bool identitiesOnly = false;
    // If unset, SSH_AUTH_SOCK is used. An empty string disables the agent.
    std::optional<QString> agentSocket;
    QString hostKeyAlias;
    QStringList knownHostsFiles; // the user's and the system's; never written
    QString revokedKeysFile;
    // The legacy algorithms that the configuration enables, by lower-case keyword.
    QMap<QString, QStringList> legacyAlgorithms;

    bool hasProxy() const { return !proxyJump.isEmpty() || !proxyCommand.isEmpty(); }
    bool hasProxyOrKeys() const { return hasProxy() || !identityFiles.isEmpty() || agentSocket; }
};

// Sets one option, given its lower-case keyword. Ignores the options that Binôme does not follow.
void applySshOption(SshSettings &settings, const QString &key, const QString &printed);

// Parses the output of `ssh -G`. Tokens such as %h are not expanded. Fails with ParseFailed if the
// host, the user or a valid port is missing.
Expected<SshSettings> parseSshSettings(const QByteArray &output);

// Whether the endpoint uses the settings of another host, as the second node of a cluster does with
// those of the first. Otherwise, the configured HostName replaces its address.
bool usesOtherHostSettings(const SshEndpoint &endpoint, const SshSettings &settings);

// Returns the endpoint with these settings applied, their tokens expanded, and `configName`
// cleared. Jump hosts from ProxyJump still need their own lookup. A jump host that the endpoint
// already has replaces the configured proxy, as `ssh -J` does. Fails with Refused if the proxy
// cannot be used.
Expected<SshEndpoint> withSshSettings(SshEndpoint endpoint, SshSettings settings);
} // namespace Core
