// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/health/problem.h"

namespace Core
{
// The faults of the nodes' system disks, RAID arrays, thin pools and Proxmox VE storages.
Problems nodeStorageProblems(const ClusterSnapshot &snapshot);
} // namespace Core
