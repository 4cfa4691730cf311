// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/guestplan.h"

// What of a node's guests stops, and what starts elsewhere, when its rgmanager does (rule 11).
namespace Core
{
// cluster.conf has nothing for it to run: clustat does not tell of it then (clustat.c).
bool isWithoutServices(const ClusterSnapshot &snapshot);
// cluster.conf has something for it to start with, and it is not seen to run.
bool lacksRgmanager(const NodeName &node, const ClusterSnapshot &snapshot);

// HA guests that stop with rgmanager and start on `stays`, or nowhere: a warning, and then true.
bool reportStops(ActionPlan &plan, const NodeName &node, const NodeName &stays,
                 const ClusterSnapshot &snapshot);
// Shut down in order, and started again.
void reportRestart(ActionPlan &plan, const ClusterSnapshot &snapshot);
// HA guests that nobody runs and that a starting rgmanager starts: a note; and those whose process
// it ends because another node has the service: a warning.
void reportStarts(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot);
// The last rgmanager ends, and with it what it knows of who was disabled: the next one starts them.
void reportForgotten(ActionPlan &plan, const ClusterSnapshot &snapshot);
} // namespace Core
