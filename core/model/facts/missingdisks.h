// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/smartstatus.h"

namespace Core
{
bool isBehindController(const SmartDisk &disk);

// A RAID controller stops listing a dead disk. Returns `now` with the disks of `before` that have
// gone and were not replaced, as Missing. If the controller's list is unread or incomplete, they
// are Unknown instead.
SmartStatus withMissingDisks(SmartStatus now, const SmartStatus &before);
} // namespace Core
