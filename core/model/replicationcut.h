// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/takeover.h"

namespace Core
{
// Whether either side reports that they are connected.
bool replicates(const ReplicationView &copy);

// Predicts the state of the replicas if the replication link fails while both nodes stay up.
// `guests` are the running guests.
QList<Consequence> afterCut(const QList<GuestView> &guests, const QList<ReplicationView> &copies,
                            const Takeover &takeover);
} // namespace Core
