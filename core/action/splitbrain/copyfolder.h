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
    QStringList files = {}; // the files to create
    Bytes room = {}; // required space, or 0 if not known yet
    QStringList groups = {}; // volume groups known to be on DRBD
};

// Returns null if the snapshot does not show the file system.
const FileSystem *fileSystemFor(const FolderNeed &need, const ClusterSnapshot &snapshot);
// Adds blockers, based on the file systems that the snapshot shows.
void checkFolder(ActionPlan &plan, const FolderNeed &need, const ClusterSnapshot &snapshot);
// Root opens a copy by name several times, so other accounts must not be able to replace the file.
Expected<void> checkOnlyRootWrites(Shell &shell, const NodeName &node, const QString &path);
// Repeats the checks on the node, where symbolic links are followed. `moreRoom` returns sizes that
// earlier steps have measured.
Step checkFolderStep(const FolderNeed &need, const std::function<Bytes()> &moreRoom = {});
} // namespace Core
