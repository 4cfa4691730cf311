// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// The cluster.conf of a node. Blocking, on the action's thread.
namespace Core
{
// Where its files lie.
struct ConfPaths {
    explicit ConfPaths(const QString &rootPrefix);
    QString committed; // /etc/pve/cluster.conf
    QString pending; // /etc/pve/cluster.conf.new
    QString written; // beside it, until it is whole
    QString local; // /etc/cluster/cluster.conf, which cman reads
};

// The file, by the schema alone. Without -v, whose words come before the reason.
Command validation(const QString &path);
Expected<void> validates(Shell &on, const NodeName &node, const QString &path); // else the reason
// Its cman runs that version; Stale: another one.
Expected<void> runsIt(Shell &on, const NodeName &node, int version);
} // namespace Core
