// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/lint.h"
#include "core/clusterconf/recipes.h"
#include "core/setup/setupsteps.h"
#include "core/setup/stage.h"

// Changes corosync.conf on a running pair, using the same activation plan as the editor.
namespace Core
{
enum class CorosyncHome : quint8 {
    EachNode,
    Pmxcfs, // Proxmox VE: one file in /etc/pve, which every node copies and reloads by itself
};
CorosyncHome corosyncHomeOf(const SetupState &state);
QString corosyncConfPathIn(CorosyncHome home);
// Replaces the file on both nodes and reloads it, without the checks of an activation.
QList<MachineCommand> replaceCorosyncConfCommands(const SetupSpec &spec, const QByteArray &conf,
                                                  CorosyncHome home);

LintContext runningLintContext(const StageRequest &request);
// Adds the checks and steps of the activation. `afterReload` runs before they verify the result.
void addCorosyncChange(const StageRequest &request, const Expected<Recipe> &recipe,
                       ActionPlan &plan, std::vector<Step> afterReload = {});
// Returns `conf` with a version above that of `newest`; corosync only loads a higher version.
Expected<Recipe> withVersionAbove(const QByteArray &conf, const QByteArray &newest);
// Returns the corosync.conf for a new cluster.
QByteArray initialCorosyncConf(const SetupSpec &spec);
} // namespace Core
