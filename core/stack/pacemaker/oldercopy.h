// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/plandraft.h"
#include "core/model/health/volumecopies.h"
#include "core/stack/pacemaker/pacemakerchange.h"

namespace Core
{
// Lets Pacemaker use the older copies of a waiting guest, and so gives up the writes on the awaited
// ones. `by` runs Pacemaker's commands, of which `start` is the last.
void planStartOnOlderCopies(PlanDraft &draft, const GuestView &guest,
                            const QList<AwaitedCopy> &awaited, const NodeName &by,
                            const PacemakerCommand &start);
} // namespace Core
