// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/volumecopies.h"

namespace Core
{
// The DRBD part of copiesOf(), from the comparison in each ReplicationView.
QList<VolumeCopies> drbdCopiesOf(const ClusterSnapshot &snapshot);
} // namespace Core
