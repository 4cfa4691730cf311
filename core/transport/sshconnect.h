// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/transport/hostkeys.h"
#include "core/transport/sshcontrol.h"
#include "core/transport/sshendpoint.h"
#include "core/transport/sshlibrary.h"

#include <QHostAddress>

// The blocking steps of opening a connection. Worker thread.
namespace Core
{
class SshWorker;

// Connects to the first address that responds. Fails with Unreachable (connection refused or no
// route), Timeout or Cancelled.
Expected<OwnedSocket> connectToFirstAddress(const SshEndpoint &endpoint,
                                            const QList<QHostAddress> &addresses,
                                            const SshControl &control);

// Exchanges versions and keys over a connected socket, verifies the host key, and logs in. The
// returned session is still blocking. `control` guards the socket until unguard().
Expected<SshHandle> establishSshSession(const SshEndpoint &endpoint, OwnedSocket socket,
                                        SshControl &control, SshWorker &worker);
} // namespace Core
