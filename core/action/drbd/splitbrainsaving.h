// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/drbd/splitbrainrepair.h"

namespace Core
{
QString unusedFile(const QString &file, const QStringList &used); // "x.raw", "x-2.raw", ...
// A name that no earlier repair used.
QString copyFile(const SplitBrainRepair &repair, const NodeName &node, const SplitVolume &volume);

// Those that must be saved, unless they were given up by name, and those that a person wants to.
QList<SplitVolume> savedOf(const SplitSide &victim, const SplitBrainWish &wish);
// Of copies: a volume is activated for its copy.
std::vector<Step> saveSteps(const SplitBrainRepair &repair, const SplitVolume &volume);
// Of a repair that saves whole disks: the first one comes before the folder is looked at.
Step findDiskStep(const SplitBrainRepair &repair, const SplitVolume &volume);
Step saveDiskStep(const SplitBrainRepair &repair, const SplitVolume &volume);
std::vector<Step> writeBackSteps(const SplitBrainRepair &repair, const VolumeReturn &wanted);
} // namespace Core
