// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/transport/sshdestination.h"
#include "core/transport/sshsettings.h"

// Reads ssh_config(5) files without OpenSSH, for workstations where it is not installed. Match
// blocks other than "Match all" are skipped.
namespace Core
{
QString userSshConfig(); // ~/.ssh/config

// Returns the settings as `ssh -G` reports them, but with `defaultUser` in place of the local
// login. Fails with Refused if a skipped Match block may set the proxy.
Expected<SshSettings> readSshConfig(const QString &file, const SshDestination &destination,
                                    const QString &defaultUser);

// Whether a Host line lists exactly this name.
bool sshConfigListsHost(const QString &file, const QString &name);
} // namespace Core
