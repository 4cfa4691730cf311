// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"

#include <optional>

// Prompts that the user must answer while connecting. They are values, so they can cross threads.
namespace Core
{
struct HostKeyQuestion {
    quint64 id = 0; // passed back with the answer
    NodeName machine;
    QString host;
    int port = 22;
    QString keyType; // "ssh-ed25519"
    QString sha256; // "SHA256:..." as OpenSSH prints it
    QString md5; // "aa:bb:...", the only form that OpenSSH before 6.8 prints
    // There is no prompt for a changed key: the connection fails with HostKeyChanged, unless the
    // key is among SshEndpoint::confirmedHostKeys.
};

// BmcPassword requests the password of the machine's BMC rather than an SSH secret. It is used when
// no node can currently provide that password.
enum class SecretKind : quint8 { Password, Passphrase, KeyboardInteractive, BmcPassword };
struct SecretQuestion {
    quint64 id = 0;
    NodeName machine;
    QString host;
    QString user;
    SecretKind kind = SecretKind::Password;
    QString prompt; // the server's text for KeyboardInteractive, the key file for Passphrase
    bool echo = false;
    int attempt = 1; // starts at 1; higher means that the previous answer was refused
    int port = 22;
    bool isOneTime = false; // a one-time code, or not known to be a password; never stored
    QString serverNotice; // other text from the server: a challenge, "Your password has expired"
};
} // namespace Core
