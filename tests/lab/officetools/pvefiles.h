// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "office/host.h"
#include "render/files.h"

namespace Lab::Office
{
// The files of /etc/pve, by their path below it.
Files guestFiles(Host host); // with storage.cfg and replication.cfg
Files haFiles(Host host);
std::string membersFile(Host host);
std::string vmlistFile(Host host);
std::string statisticsFile(Host host);
std::string backupJobsFile();
std::string guestFilePath(const GuestConfig &guest, const std::string &node);

// Applies a user's change of a file below /etc/pve, unless pmxcfs would refuse it. Without a text,
// the file was removed.
bool editSharedFile(Host host, const std::string &path, const std::optional<std::string> &text);
} // namespace Lab::Office
