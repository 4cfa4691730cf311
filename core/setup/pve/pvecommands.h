// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/setupsteps.h"
#include "core/setup/stage.h"

// Building blocks of the setup plans on Proxmox VE.
namespace Core
{
// Runs the command as the transient unit binome-setup, so that a lost connection cannot stop it
// halfway. pvecm exits with 0 after a failed task, so a failed test quotes the end of the output.
Step transientUnitStep(StepInfo info, const MachineCommand &command, const QList<StateTest> &tests);

// Records are one-line files in /etc/pve/binome, where every workstation finds them.
Command pveRecordCommand(const QString &name, const QString &value);
// Writes on the first node and verifies on the second.
Step pveRecordStep(const SetupSpec &spec, const QString &name, const QString &value);
// For a cluster that the other node has not joined yet.
Step pveRecordOnStep(const Message &title, const NodeName &node, const QString &name,
                     const QString &value);
Step pveDeleteRecordsStep(const SetupSpec &spec, const QStringList &names);

// Copies the steps, findings and predictions from the regular plan for this action.
void addPveAction(const Verb &verb, const ClusterSnapshot &snapshot, ActionPlan &plan);
} // namespace Core
