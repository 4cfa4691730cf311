// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

namespace Core
{
// Replaces a failed member of a mirror or RAID-Z group with a blank disk. A boot disk also gets its
// partitions and its boot loader. The working disks are only read.
ActionPlan planZfsDiskReplacement(const Verb &verb, const ClusterSnapshot &snapshot);
} // namespace Core
