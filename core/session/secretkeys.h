// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/config/clusterprofile.h"
#include "core/config/secrets.h"
#include "core/transport/questions.h"

// The keys under which login secrets are stored in the keychain.
namespace Core
{
// A passphrase is keyed by its key file, other secrets by user, host and port. Names are not used,
// because the first login to a cluster happens before its profile exists, under other names.
SecretKey secretKey(const SecretQuestion &question);

SecretKey bmcKey(const QString &cluster, const NodeName &node);

// Removes the passwords of a cluster's machines and BMCs from the keychain. Keeps those of key
// files and of jump hosts given by address, which other clusters may need.
void forgetPasswords(const ClusterProfile &profile, SecretStore &secrets);
} // namespace Core
