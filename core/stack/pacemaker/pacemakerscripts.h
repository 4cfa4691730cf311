// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/command.h"
#include "core/base/names.h"

// Shell scripts that query Pacemaker's scheduler and fencer. They change nothing in the cluster.
// core/parse/pacemakersimulation.h describes their output.
namespace Core
{
// Bytes; enough for more than 1,000 resources.
inline constexpr qint64 simulationOutputCap = 2LL * 1024 * 1024;

// Simulates the loss of every member except `self`.
QByteArray predictionsScript(const NodeName &self);
QByteArray fencerScript(const NodeName &self);
QByteArray fenceDevicesScript(); // only the devices; does not fail if Pacemaker is not running
// Applies the commands to a copy of the CIB and simulates the result; then likewise `followUp`.
Command cibSimulationCommand(const QList<Command> &change, const QList<Command> &followUp);
// Only for cibSimulationCommand(): the agents of `node` report what those of `peer` do.
Command copyScoresCommand(const NodeName &node, const NodeName &peer);
} // namespace Core
