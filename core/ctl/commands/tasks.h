// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/output/jsonwriter.h"
#include "core/ctl/subcommand.h"
#include "core/stack/pve/clustertasks.h"

// `binomectl tasks`. The JSON keys are a public interface; see binomectl-tasks(1).
namespace Ctl
{
Subcommand tasksSubcommand();

QString tasksText(const QList<Core::ClusterTask> &tasks);
QByteArray tasksDocument(const QList<Core::ClusterTask> &tasks, const Core::MessageList &gaps);
} // namespace Ctl
