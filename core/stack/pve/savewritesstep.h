// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/savedwrites.h"
#include "core/plan/plan.h"

// Saves and discards the writes that a failover has left on the old node. These steps ask ZFS
// directly, because the listing of a large node can be half an hour old.
namespace Core
{
struct GuestVolumes {
    int guest = 0;
    QString name;
    QStringList datasets;
};

// Copies the volumes of each guest that may have written on `node` after its last replication to
// `owner`. Copies nothing unless there is room for all.
Step saveWritesStep(const NodeName &node, const NodeName &owner, const QList<GuestVolumes> &guests);
Step discardWritesStep(const SavedWrites &saved);
} // namespace Core
