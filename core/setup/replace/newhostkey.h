// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/config/clusterprofile.h"
#include "core/setup/setting.h"

// A changed host key is never offered in a prompt. The user enters its fingerprint instead.
namespace Core
{
Setting newHostKeySetting();
QStringList confirmedHostKeysOf(const ProfileMachine &machine);
void confirmHostKeys(ProfileMachine &machine, const QStringList &fingerprints);
} // namespace Core
