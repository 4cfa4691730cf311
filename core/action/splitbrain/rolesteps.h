// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/drbd/drbdsteps.h"

// The drbdadm and LVM steps that a repair and a restore share.
namespace Core
{
// Each acts on one side of the resource and is verified by that side's state.
Step disconnectStep(const DrbdSide &side, const ResourceName &resource);
Step promoteStep(const DrbdSide &side, const ResourceName &resource);
Step demoteStep(const DrbdSide &side, const ResourceName &resource);
Step deactivateGroupStep(const NodeName &node, const QString &group);
Step scanStep(const NodeName &node);
// The resource allows two Primary sides, or its configuration is unknown.
bool mayHaveTwoPrimaries(const ClusterSnapshot &snapshot, const NodeName &node,
                         const ResourceName &resource);
} // namespace Core
