// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/machine.h"
#include "core/model/prediction/misfit.h"

// Whether a node can provide a VM's processor and machine version. Pure; any thread.
namespace Core
{
// Part of misfitsOn(). Empty for a container, and if the target does not report its hardware.
Misfits hardwareMisfits(int guest, const Machine &source, const Machine &target,
                        GuestArrival arrival);
// Whether the VM takes the newest machine version at each start, and the target's QEMU is older.
bool mayRunNewerMachine(int guest, const Machine &source, const Machine &target);
// Part of misfitsOn() for a live migration: a running VM keeps the processor that it started with.
// The effect is Unknown if the two processors cannot be compared.
std::optional<Misfit> runningProcessorMisfit(const GuestSettings &guest, const Machine &source,
                                             const Machine &target);
bool usesHostProcessor(const GuestSettings &guest);
// Compares the first two numbers of versions such as "9.2.1". False if either is unknown.
bool isOlderRelease(const QString &version, const QString &other);
} // namespace Core
