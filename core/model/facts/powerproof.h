// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"

namespace Core
{
// Based on the BMC results of the reachable observers; On if any of them reports On.
enum class PowerProof : quint8 { NotReported, Off, On };
PowerProof powerProof(const NodeName &node, const ClusterSnapshot &snapshot);

// A report from a node that has since become unreachable proves nothing (rule 21).
bool isObserverReachable(const Observer &observer, const ClusterSnapshot &snapshot);

// Whether the machine is proven off. Any other unreachable machine may still be running guests.
bool isConfirmedOff(const Machine &machine, const ClusterSnapshot &snapshot);

// The state of an unreachable machine implied by a power command. Its BMC takes precedence over the
// audit log.
enum class CommandedState : quint8 {
    None, // no command from this console applies
    GoingDown,
    Off,
    Booting,
};
CommandedState commandedState(const Machine &machine, const ClusterSnapshot &snapshot);
// Whether the machine is proven off, or was powered off by a verified command from this console.
// Components that depend on it are then not considered faulty.
bool isKnownOff(const Machine &machine, const ClusterSnapshot &snapshot);
} // namespace Core
