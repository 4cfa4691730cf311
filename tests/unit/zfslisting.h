// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/unit/zfspair.h"

namespace Testing
{
// One node's volume listing for guest 101 of a ZfsPair. Times are seconds before ZfsPair::now().
struct ZfsListing {
    qint64 listed = 0;
    std::optional<qint64> snapshot = 300; // unset if the volume does not exist
    qint64 written = 0;
    QByteArray role = {};
    qint64 clockAhead = 0;

    Core::ClusterSnapshot on(const Core::NodeName &node, const Core::ClusterSnapshot &cluster) const
    {
        QByteArray text = "volumes\t" + QByteArray::number(ZfsPair::now() - listed + clockAhead)
            + "\nstorage\ttank/guests\n";
        if (snapshot) {
            const QByteArray time = QByteArray::number(ZfsPair::now() - *snapshot);
            text += "volume\ttank/guests/vm-101-disk-0\nsnapshot\t__replicate_101-0_" + time
                + "__\t" + time + '\t' + QByteArray::number(written) + '\n';
        }
        if (!role.isEmpty())
            text += "guest\t101\t" + role + '\n';
        Core::ProbeResult result = answer(QStringLiteral("zfs-replicas"), text + "listed\t3\t1\n");
        result.machine = node;
        result.at = PvePair::at().addSecs(-listed);
        return Core::applied(cluster, patchOf(result));
    }
};

inline Core::ClusterSnapshot withListings(const ZfsPair &pair, const ZfsListing &source,
                                          const ZfsListing &target)
{
    return target.on(pve1, source.on(pve2, pair.snapshot()));
}
} // namespace Testing
