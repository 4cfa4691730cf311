// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/configuration/startupcopies.h"
#include "core/plan/plan.h"

// The cluster.conf of a node. Blocking, on the action's thread.
namespace Core
{
// The paths of the cluster.conf files on a node.
struct ConfPaths {
    explicit ConfPaths(const QString &rootPrefix);
    QString committed; // /etc/pve/cluster.conf
    QString pending; // /etc/pve/cluster.conf.new
    QString written; // temporary file until the write completes
    QString local; // /etc/cluster/cluster.conf, which cman reads
};

// Loads the file as cman does, and checks the schema. Omits -v, whose output would precede the
// reason.
Command confValidationCommand(const QString &path);
// Runs the validation on the node, and fails with its error message.
Expected<void> validateConfOn(Shell &on, const NodeName &node, const QString &path);
// Checks that the node's cman runs that version; fails with Stale if it runs another.
Expected<void> checkRunningConfVersion(Shell &on, const NodeName &node, int version);

ClusterDaemons cmanDaemons();
} // namespace Core
