// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/guests.h"
#include "core/model/health/replication.h"

// The effects of DRBD's fence-peer handler, which a Primary runs when it loses its peer. Pure.
namespace Core
{
enum class PeerFencing : quint8 {
    None, // I/O is not suspended, or the configuration is unknown
    Constraint, // crm-fence-peer bans the peer from the promoted role, and leaves it running
    OtherHandler,
};
// According to the first reachable node whose configuration suspends I/O.
PeerFencing peerFencingOf(const ResourceName &volume, const ClusterSnapshot &snapshot);
// Whether both nodes have the handler of setup that lets the guest's node win a race of two
// Primaries.
bool prefersGuestNode(const ResourceName &volume, const ClusterSnapshot &snapshot);

bool isFenceHandlerBan(const PacemakerBan &ban);
// The ids of the constraints of crm-fence-peer that forbid promoting the volume's resource there.
QStringList fenceHandlerConstraintsOn(const ResourceName &volume, const NodeName &node,
                                      const ClusterSnapshot &snapshot);
// Whether a constraint of crm-fence-peer forbids promoting the volume's resource on the node.
bool isBannedByFenceHandler(const ResourceName &volume, const NodeName &node,
                            const ClusterSnapshot &snapshot);

// Describes the pause of the surviving node's guests if `lost` fails. Empty if there is none.
Message survivorPauseText(const NodeName &lost, const QList<GuestView> &guests,
                          const QList<ReplicationView> &replication,
                          const ClusterSnapshot &snapshot);
} // namespace Core
