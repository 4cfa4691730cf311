// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/provider/provider.h"

namespace Core
{
// Probes for the iSCSI path of a quorum disk: sessions on a node (open-iscsi), and targets on a
// quorum server (tgt).
QList<Probe> iscsiProbes(const MachineContext &context);
} // namespace Core
