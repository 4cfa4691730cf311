// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/transport/sshendpoint.h"

#include <QStringList>

// Makes the OpenSSH client connect to a machine as Binôme does. Terminals are left to OpenSSH.
namespace Core
{
// The arguments for `ssh`: address, port, user, key, known hosts, legacy algorithms if the profile
// allows them, and the jump hosts. ssh prompts for an unknown host key and refuses a changed one.
// An endpoint with a `configName` is looked up first, in a local event loop.
// `knownHosts`: Binôme's own file, used if the machine's profile names none.
// `command`: a remote shell line, run in a terminal; empty for a login shell. With a command, ssh's
// escape character is off, or it would intercept the "~." that exits ipmitool.
// Refused: a host, user or file could be read as an option or as several words.
// Source: ssh(1), ssh_config(5) of OpenSSH 6.3 to 9.2.
Expected<QStringList> sshArguments(const SshEndpoint &endpoint, const QString &knownHosts,
                                   const QString &command = {});

// Whether a DNS name or an address is safe in an argument and in a URL: letters, digits, '.', '-',
// '_' and, for IPv6, ':'; no leading dash; at most 253 characters.
bool isPlainHost(const QString &host);
} // namespace Core
