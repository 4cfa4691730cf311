// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

// Helpers for the plans that reboot a node. Pure; any thread.
namespace Core
{
// Returns the safe state for a step that may leave the node powered off or hung.
SafeState nodeBootedSafeState(const SetupSpec &spec, const NodeName &node);
// Returns the safe state for a step that may leave the node running outside the cluster. `command`
// makes it rejoin.
SafeState nodeRejoinedSafeState(const NodeName &node, const QString &command);
SafeState nodeRejoinedSafeState(const Verb &verb); // on its node
// Returns the command line "binomectl VERB CLUSTER ARGUMENTS" for a safe state.
QString binomectlLine(const QString &verb, const QStringList &args);

// Surveys the machines again, and fails unless every stage that was done `before` is still done.
// Its commands are already confined to the training cluster.
Step recheckStagesStep(const SetupState &before, const NodeName &rebooted);
} // namespace Core
