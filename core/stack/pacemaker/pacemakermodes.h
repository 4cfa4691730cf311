// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/node/nodedraft.h"

namespace Core
{
// Maintenance: a node that is emptied, or used and watched again; and the whole cluster.
void planEmptied(NodeDraft &draft);
void planUsedAgain(NodeDraft &draft);
ActionPlan planWatched(const Verb &verb, const ClusterSnapshot &snapshot);
} // namespace Core
