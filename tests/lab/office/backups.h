// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "office/host.h"

namespace Lab::Office
{
// One job saves all guests each hour, one after the other. It locks each guest meanwhile.
void runDueBackup(Host host);
void startBackup(Host host);
void stopBackup(Host host);
void logEarlierBackup(Host host, int guest);
std::string backupLogName(const GuestConfig &guest); // in /var/log/vzdump
} // namespace Lab::Office
