// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/facts/zfs.h"

namespace Core
{
// `zpool list -H -o name,health`, followed by `zfs list -Hp -d 0 -o name,used,avail`.
Expected<ZfsPools> parseZfsPools(QByteArrayView text);
// `zfs list -H -t snapshot -o name`, or a volume listing. Only the snapshots of replication jobs
// count.
Expected<ZfsReplicas> parseZfsReplicas(QByteArrayView text);

// The volume listing of resources/node/zfs-replicas.pl, whose fields are separated by tabs:
//   volumes TIME                  the first line
//   storage DATASET               or "unavailable DATASET"
//   saved BYTES DATASET           a copy made by resources/node/zfs-saved-writes.sh
//   volume DATASET
//   snapshot NAME GUID WRITTEN    of the volume above, the newest first; WRITTEN may be "-".
//                                 Binôme's own is listed only if a saved copy has its GUID.
//   guest ID ROLE
//   listed DATASETS SNAPSHOTS     the last line
Expected<ZfsVolumes> parseZfsVolumes(QByteArrayView text);
bool isZfsVolumeListing(QByteArrayView text);

// The work that ZFS did for a volume listing. Both counts are 0 for any other text.
struct ZfsListingSize {
    int datasets = 0; // read with their properties
    int snapshots = 0;
};
ZfsListingSize sizeOfZfsListing(QByteArrayView text);
} // namespace Core
