// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// A ZFS pool of the same name on both nodes, and one storage for guest disks on it.
Stage zfsStorageStage();
// The ID of that storage; empty until both nodes can use it.
QString replicatedStorageOf(const SetupState &state);
Step createPoolStep(const NodeName &node, const QString &pool, const QString &device);
} // namespace Core
