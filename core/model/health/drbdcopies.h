// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/volumecopies.h"

namespace Core
{
// The DRBD part of copiesOf(), from the comparison in each ReplicationView.
QList<VolumeCopies> drbdCopiesOf(const ClusterSnapshot &snapshot);

// awaitedCopiesOf() for the volumes that the only reachable node has not brought up, as during its
// boot or in standby. `copies` may lack them, and nothing proves that its copies are current.
QList<AwaitedCopy> awaitedUnreadCopiesOf(const GuestView &guest, const QList<VolumeCopies> &copies,
                                         const ClusterSnapshot &snapshot);
} // namespace Core
