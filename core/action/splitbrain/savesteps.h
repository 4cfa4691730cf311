// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/splitbrain/copyfolder.h"
#include "core/action/splitbrain/repair.h"

// The first part of a repair: stop the victim's guests and save its data. Nothing is overwritten.
namespace Core
{
// "FOLDER/r1-node2-drbd1vg-vm-100-disk-1.raw", with "-2" and so on for later repairs.
QString copyFileOf(const RepairRecord &record, const QString &volume);
FolderNeed folderNeedOf(const Repair &repair);
// Ends with the victim StandAlone and Secondary, and the record at RepairStage::Saved.
std::vector<Step> saveSteps(const Repair &repair);
} // namespace Core
