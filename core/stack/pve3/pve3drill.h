// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/prediction/prediction.h"
#include "core/plan/plan.h"

namespace Core
{
// Deliberately fails a node of a healthy cluster: its BMC powers it off, or it disconnects its own
// network. The peer takes over as usual, and the node returns. Blocked unless the failure model
// predicts that this failure is survived and all the facts it needs are known. Pure.
ActionPlan planDrill(const Verb &verb, const ClusterSnapshot &snapshot);

ActionPlan planQuorumDiskDrill(const Verb &verb, const ClusterSnapshot &snapshot);
} // namespace Core
