// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/configuration/activationrequest.h"

namespace Core
{
// A new corosync.conf made the running one. Proxmox VE takes it in /etc/pve, copies it to each node
// and lets corosync read it again; with Pacemaker each node has a file of its own, and all are
// written before one of them lets all read theirs. Tested by corosync itself first: a file that it
// refuses is found at the next start otherwise. Pure; any thread.
ActionPlan planCorosyncActivation(const ActivationRequest &wish, const ClusterSnapshot &snapshot);
} // namespace Core
