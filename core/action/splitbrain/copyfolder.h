// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/steps.h"

// Checks the folder that receives saved copies. These checks come before anything is stopped.
namespace Core
{
struct FolderNeed {
    NodeName node;
    QString folder;
    QStringList files = {}; // will be created
    Bytes room = {}; // 0: not known yet
    // Their contents may be overwritten, so the folder must not be on them.
    QStringList drbdDevices = {}; // "drbd1"
    QStringList groups = {};
};

// Adds blockers, based on the file systems that the snapshot shows.
void checkFolder(ActionPlan &plan, const FolderNeed &need, const ClusterSnapshot &snapshot);
// Repeats the checks on the node, where symbolic links are followed. `moreRoom` returns sizes that
// earlier steps have measured.
Step folderStep(const FolderNeed &need, const std::function<Bytes()> &moreRoom = {});
} // namespace Core
