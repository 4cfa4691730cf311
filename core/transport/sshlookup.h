// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/transport/sshendpoint.h"

#include <QObject>

#include <functional>

namespace Core
{
// Whether the endpoint or one of its jump hosts has a `configName`.
bool needsSshLookup(const SshEndpoint &endpoint);

// Completes the endpoint and its jump hosts from the OpenSSH configuration, by running `ssh -G` for
// each, or with readSshConfig() if ssh is not installed. If a `configName` has no user, the
// configured User applies, else the endpoint's. Never blocks: calls `done` once and later, unless
// `context` is deleted first. Refused: the configuration is invalid or cannot be followed. Timeout:
// ssh did not finish.
void lookUpSshEndpoint(const SshEndpoint &endpoint, QObject *context,
                       std::function<void(const Expected<SshEndpoint> &)> done);
} // namespace Core
