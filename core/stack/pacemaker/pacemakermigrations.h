// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/command.h"
#include "core/model/facts/clustersnapshot.h"

// The first part of a drain: temporary bans make guests migrate live while their storage is still
// promoted on both nodes.
namespace Core
{
enum class StandbyLifetime : quint8 { UntilEnded, UntilNodeLeaves };

struct DrainMigrations {
    NodeName node;
    QStringList guests = {}; // the resources or groups that migrate
    // Those on the peer. Without stickiness, Pacemaker would move some to the emptied node.
    QStringList bystanders = {};
};

// The guests that allow a migration. Only a simulation shows whether it would be live.
DrainMigrations possibleMigrations(const NodeName &node, const PacemakerStatus &status,
                                   const PacemakerConfig &config);
DrainMigrations onlyLiveMigrations(DrainMigrations migrations, const PacemakerTrial &trial);

// Simulates the bans, with standby as the follow-up; or only standby, if there are no guests.
Command drainSimulationCommand(const DrainMigrations &migrations);
// Runs to its end on the node, and removes its bans, even if the console exits.
Command drainCommand(const DrainMigrations &migrations, StandbyLifetime lifetime);
Command removeDrainBansCommand(const DrainMigrations &migrations);
QStringList drainBanIds(const DrainMigrations &migrations);
} // namespace Core
