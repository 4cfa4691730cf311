// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"

namespace Core
{
// Where a guest is proven to run. More than one entry in `hosts` is an error, except during a
// migration.
struct GuestView {
    int id = 0;
    VmName name;
    GuestState state = GuestState::Unknown;
    QList<NodeName> hosts; // reachable machines that report its process
    // Set during a live migration, when the guest may have a process on both nodes.
    NodeName movingTo;
    std::optional<double> moved; // 0 to 1, if this console is migrating it
    NodeName home; // from .vmlist, or the owner reported by HA
    bool highlyAvailable = false;
    bool startsAtBoot = false; // configured to start with its node; HA ignores this
    std::optional<HaService> service;
    bool ownerLost = false; // HA reports it started on an unreachable node
    NodeName downWithNode; // the node it last ran on, if that is powered off
    bool offByCommand = false; // that node was powered off from this console
    QList<EvidenceRef> evidence;
    bool isContainer = false;
    bool isTemplate = false;
    std::optional<Bytes> memory; // the configured memory, if known
    // The HA configuration requests a stop, whatever the manager reports.
    bool stopRequested = false;
    // It has a process on two nodes, and the probes that would show a migration are still awaited.
    bool mayRunTwice = false;
    bool isSuspended = false; // DRBD blocks the reads and writes of one of its disks
    friend bool operator==(const GuestView &, const GuestView &) = default;
};
// The guests, sorted by id. Templates cannot run, so they are listed separately.
QList<GuestView> guestsOf(const ClusterSnapshot &snapshot);
QList<GuestView> templatesOf(const ClusterSnapshot &snapshot);
// Returns one entry of guestsOf() without computing the others.
std::optional<GuestView> guestWithId(int vmid, const ClusterSnapshot &snapshot);
bool isTemplate(int vmid, const ClusterSnapshot &snapshot);
// Whether .vmlist lists it as OpenVZ or LXC.
bool isContainer(int vmid, const ClusterSnapshot &snapshot);
// Whether the guest runs on two nodes outside a migration. This is the most severe condition.
bool runsTwice(const GuestView &guest);
// Rule 19: true for an HA guest that is not disabled, a guest that starts with its node, and a
// guest that ran until its node was powered off.
bool shouldRun(const GuestView &guest);
} // namespace Core
