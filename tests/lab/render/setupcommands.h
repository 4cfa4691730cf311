// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "commands.h"

#include <map>
#include <string>

namespace Lab
{
// The commands that only setup's PATH contains, by name.
using SetupCommands = std::map<std::string, Answer (*)(const Call &)>;
const SetupCommands &setupCommands(bool onNode);

// The verbs that setup adds to the other commands.
Answer createCluster(const Call &call); // pvecm create
Answer joinCluster(const Call &call); // pvecm add
Answer createGuest(const Call &call); // qm create
Answer targetService(const Call &call); // service tgtd
Answer deleteTarget(const Call &call);
Answer exportTarget(const Call &call); // tgt-admin --update
Answer labelQuorumDisk(const Call &call); // mkqdisk -c
bool isQuorumLun(const Call &call, const std::string &path);
} // namespace Lab
