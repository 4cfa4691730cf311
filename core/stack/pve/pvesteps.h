// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/steps.h"

// What the planners of Proxmox VE's nodes and of its guests share.
namespace Core
{
// Where the HA manager is told: it reads an order wherever it was written, on any node with quorum.
// Empty: no node tells that it works.
NodeName haManagerNode(const ClusterSnapshot &snapshot);
void tellNoHaManager(ActionPlan &plan); // a blocker
Step haManagerStep(const NodeName &on, Message title, const QStringList &words, Condition condition,
                   std::chrono::seconds takes);
} // namespace Core
