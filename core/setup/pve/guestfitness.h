// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/pve/pvefacts.h"

// Checks whether a guest could start on the other node. Proxmox VE accepts a replication job that
// skips some of the guest's disks, and an HA resource that has no replica at all.
namespace Core
{
// Reports what misfitsOn() finds in the surveys, a lack of memory, and the volumes that a job
// cannot replicate.
void checkGuestFitness(const PveSetupGuest &guest, const SetupState &state, StageReport &report);
// The names of the ZFS volumes that a replication job copies: "vm-100-disk-0".
QStringList replicableVolumesOf(const PveSetupGuest &guest, const SetupState &state);
// Returns the reason why the other node lacks a current replica of a replicable volume, or an empty
// message if all replicas are current.
Message replicaFaultOf(const PveSetupGuest &guest, const SetupState &state);
} // namespace Core
