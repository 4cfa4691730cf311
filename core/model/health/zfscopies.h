// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/volumecopies.h"

// The ZFS part of copiesOf(), from the volume listings and the state of the replication jobs.
namespace Core
{
// The first copy is on the guest's own node. A guest without a job is included only if the other
// node has one of its volumes.
QList<VolumeCopies> zfsCopiesOf(const ClusterSnapshot &snapshot);
} // namespace Core
