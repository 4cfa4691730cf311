// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/config/clusterprofile.h"
#include "core/transport/sshendpoint.h"

namespace Core
{
// The endpoint to look up for a machine as the user entered it. Its address may be an OpenSSH
// alias. A configured login and port override the default ones.
SshEndpoint enteredEndpoint(ProfileMachine entered);

// The machine to store, given the result of that lookup: the real address, login and port, and the
// entered name as its alias.
ProfileMachine resolvedMachine(ProfileMachine entered, const SshEndpoint &found);
} // namespace Core
