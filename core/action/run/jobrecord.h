// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/command.h"
#include "core/model/facts/job.h"

// The commands for a job's record on a node. The change is on the disk when they return.
namespace Core
{
Command storeJobRecordCommand(const QString &file, const Job &job);
Command removeJobRecordCommand(const QString &file);
} // namespace Core
