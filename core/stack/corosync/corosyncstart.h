// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/steps.h"

// Starts corosync with its QDevice daemon, whether or not they are enabled at boot.
namespace Core
{
// Also starts `units`. Harmless if everything is running. It succeeds even if the QDevice daemon
// fails, so verify it with awaitQdeviceVote().
Command startCorosyncCommand(const QStringList &units = {});
Command restartCorosyncCommand();

// Succeeds if the node has no QDevice, or runs its daemon and has the vote whenever its peer does.
Expected<void> awaitQdeviceVote(Shell &shell, const NodeName &node);
// Adds awaitQdeviceVote() to the step's verification.
Step withQdeviceVoteCheck(const NodeName &node, Step step);

// Waits until a booting node satisfies `hasJoined` and has its QDevice vote. Starts the cluster
// services if the boot has not.
Expected<void> rejoinAfterBoot(Shell &shell, const NodeName &node, const Condition &hasJoined);
Step rejoinAfterBootStep(const NodeName &node, const Condition &hasJoined,
                         const ClusterSnapshot &snapshot);
} // namespace Core
