// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/health/problem.h"

// The parts of the two nodes' configurations that must match for a failover or a migration.
namespace Core
{
struct NodeDifference {
    ConfigurationKind kind = ConfigurationKind::Package;
    QString name;
    std::array<NodeName, 2> nodes;
    std::array<QString, 2> texts; // empty on a node that lacks the item
    QStringList diff() const; // each differing line, after the name of its node
};

// Returns nullopt unless both nodes have just reported their configuration.
std::optional<QList<NodeDifference>> nodeDifferencesOf(const ClusterSnapshot &snapshot);
Problems nodeDifferenceProblems(const ClusterSnapshot &snapshot);
} // namespace Core
