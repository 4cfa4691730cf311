// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "commands.h"

namespace Lab
{
// The commands that turn /dev/sdb of a bare node into shared storage.
Answer parted(const Call &call);
Answer wipefs(const Call &call);
Answer blkid(const Call &call);
Answer lsblk(const Call &call);
Answer pvcreate(const Call &call);
Answer vgcreate(const Call &call);
Answer pvesm(const Call &call);
} // namespace Lab
