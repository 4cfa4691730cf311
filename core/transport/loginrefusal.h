// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"

#include <QStringList>

namespace Core
{
// The availability of RSA signatures with SHA-1, the only RSA kind in OpenSSH before 7.2.
enum class OldSignatures : quint8 {
    NotNeeded,
    NotAllowed, // for this machine, by the profile or the OpenSSH configuration
    PerhapsForbidden, // by this computer's crypto policy
};

struct RefusedLogin {
    QString host;
    QString user;
    QStringList tried; // "agent", key files, "password", "keyboard-interactive"
    int accepted = 0; // SSH_AUTH_METHOD_... of the server
    OldSignatures oldSignatures = OldSignatures::NotNeeded;
    QString detail; // the messages of the library and the server
    QStringList triedKeyTypes = {}; // see keytypes.h
    QStringList acceptedKeyTypes = {}; // empty if unknown
};

// True on Fedora and its derivatives. Since Fedora 41 and RHEL 9, SHA-1 signatures are off by
// default.
bool hasCryptoPolicy();

// Why a key that was tried cannot work with this server, and which types can. Empty if there is no
// such key.
Message keyTypeAdvice(const RefusedLogin &login);
Message onlyLegacyAlgorithmsMessage(); // for sshError()
// Whether the message advises allowing legacy algorithms.
bool advisesLegacyAlgorithms(const Message &what);

// An AuthRefused error that lists the methods tried, those the server accepts, and the next step.
Error loginRefusedError(const RefusedLogin &login);
// The Refused error for a host key signature that is wrong or could not be checked.
Error unverifiedHostKeyError(const QString &host, bool hasPolicy, const QString &detail);
} // namespace Core
