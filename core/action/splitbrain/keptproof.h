// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/splitbrain/repair.h"

// Verifies that a repair left the kept side unchanged.
namespace Core
{
// Before the discard, checksums the data on the kept side that is not being written: its idle
// logical volumes if it is Primary with LVM, and its backing disks otherwise.
Step checksumKeptSideStep(const Repair &repair);
// After the resync: checks the direction by DRBD's UUIDs, and compares the checksums. A difference
// fails the step and stays in the record as a warning.
Step verifyKeptSideStep(const Repair &repair);
// Checksums the volumes that saved copies would replace, where checksumKeptSideStep() could not. A
// restore uses them to detect later writes. Moves the record to RepairStage::Verified.
Step recordBaselinesStep(const Repair &repair);
} // namespace Core
