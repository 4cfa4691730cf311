// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/configuration/activationrequest.h"

// A new cluster.conf made the running one, the way Proxmox VE 3 does it: written beside as
// cluster.conf.new, validated by the node, activated by its API, and then looked for on every
// member: the API says OK even when cman keeps the old version.
namespace Core
{
// Refuses before anything is written: no quorum, a version that is not the highest, a file that
// cannot be read, a committed file that is not the opened one. Pure; any thread.
ActionPlan planClusterConf(const ActivationRequest &wish, const ClusterSnapshot &snapshot);
// What forbids the text, or speaks against it, whatever way it takes: its version, 0 when it has
// none that can be read.
quint32 checkNewConf(ActionPlan &plan, const QByteArray &text, const ClusterSnapshot &snapshot);
} // namespace Core
