// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/stack/corosync/updatesteps.h"

namespace Core
{
// Records in the plan how often each guest moves during the remaining turns, and how long it is
// down in total.
void predictUpdateOutage(ActionPlan &plan, const UpdateStack &stack, const UpdateRecord &record,
                         const QList<UpdateTurn> &turns, const ClusterSnapshot &snapshot);
} // namespace Core
