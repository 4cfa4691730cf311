// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"
#include "core/setup/survey.h"

// One-line files in /var/lib/binome/setup for facts that the cluster cannot report: which parts
// setup created, and which tests passed.
namespace Core::Pve3
{
QString readNodeRecord(const SetupState &state, const NodeName &node, const QString &name);
// Looks for the record on both nodes.
bool isRecorded(const SetupState &state, const QString &name);
// An empty value deletes the record.
Step recordStep(Message title, const QList<NodeName> &nodes, const QString &name,
                const QString &value);
// Records that setup is creating this component, so that a later run may complete it.
Step recordOwnershipStep(const QList<NodeName> &nodes, const QString &name);
Step deleteRecordStep(const QList<NodeName> &nodes, const QString &name);
} // namespace Core::Pve3
