// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/splitbrain/copydecision.h"

namespace Core
{
// Like savedVersions(), for advising the user. The obstacles and objections also cover the owner's
// other resources, as in planRestore().
QList<SavedVersion> assessedVersions(const ClusterSnapshot &snapshot);
// Writes all of an owner's saved volumes back, after saving the data that they replace, and
// restarts the guest if a repair stopped it. Blocked unless it is recommended or forced. Pure.
ActionPlan planRestore(const CopyRequest &request, const ClusterSnapshot &snapshot);
} // namespace Core
