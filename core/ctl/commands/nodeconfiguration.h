// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"
#include "core/ctl/commandline.h"

namespace Ctl
{
int compareNodes(const CommandLine &line);
int printRecordedConfiguration(const CommandLine &line); // contacts no machine
// Says what the node had before it was lost, if there is a record. `cluster`: as the user typed it.
void mentionRecordedConfiguration(const QString &cluster, const QString &profileName,
                                  const Core::NodeName &node);
} // namespace Ctl
