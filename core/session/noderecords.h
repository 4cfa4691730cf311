// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/replace/noderecordfiles.h"

// Keeps a daily record of each node's configuration.
namespace Core
{
class Clock;
class SnapshotStore;

constexpr int recordsPerSystem = 30;

// Writes in another thread, whenever the day or the configuration of a cluster member changes.
void recordNodeConfigurations(SnapshotStore &store, const Clock &clock, const QString &folder);
} // namespace Core
