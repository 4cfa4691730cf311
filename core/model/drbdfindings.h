// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/drbdpolicy.h"

namespace Core
{
// C20 dual-primary without fencing, C21 dual-primary without protocol C, C22 a split brain of two
// Primaries resolved by discarding, C23 a boot that waits for ever, C24 one resource under the
// guests of both nodes; "drbd.differs": the nodes are configured differently. Of the machines that
// answer, each once, worst first.
QList<Finding> drbdFindings(const ClusterSnapshot &snapshot);
} // namespace Core
