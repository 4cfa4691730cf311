// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// A machine's power, by its BMC.
namespace Core
{
// PowerOn, PowerOff, PowerCycle, PowerReset, PowerSoft, Identify: by this workstation's own session
// with the BMC, or by ipmitool on the other node. Off and cycle are only for a machine that is no
// member of the cluster (rule 6: a member powered off by hand is fenced, and turned on again);
// reset is for one that hangs. While no node has quorum all of them are for one that hangs, by an
// administrator, as long as every other node answers or is off. States are read twice; a reset is
// verified by the boot that follows, and a lamp by nobody: its outcome is "not confirmed".
ActionPlan planPower(const Verb &verb, const ClusterSnapshot &snapshot);
QList<VerbKind> verbsOfPower();
} // namespace Core
