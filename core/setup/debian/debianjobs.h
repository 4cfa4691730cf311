// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// Platform::extendJob on Debian. It assumes the survey that each plan leaves, and plans on that.
QList<JobPart> extendDebianJob(const Stage &stage, const StageRequest &request, ActionPlan &first);
} // namespace Core
