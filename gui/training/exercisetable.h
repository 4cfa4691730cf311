// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/training/exercise.h"

namespace Gui
{
const QList<Exercise> &exercises(LabCluster cluster = LabCluster::Article);
} // namespace Gui
