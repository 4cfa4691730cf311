// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/guests.h"
#include "core/model/prediction/misfit.h"
#include "core/model/prediction/prediction.h"

namespace Core
{
// The memory that the guests take when they arrive on the node. A container counts with its current
// use if that is known, because its configured memory is only a limit.
Bytes memoryNeededBy(const QList<int> &guests, const Machine &node, const GuestStorage &files,
                     GuestArrival arrival = GuestArrival::Start);
// Whether node `to` has enough free memory to start the guests. `files` is null if their
// configuration is unknown.
Consequence checkMemoryForGuests(const QList<GuestView> &guests, const NodeName &to,
                                 const ClusterSnapshot &snapshot, const GuestStorage *files);
} // namespace Core
