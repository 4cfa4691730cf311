// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/output/jsonwriter.h"
#include "core/ctl/subcommand.h"
#include "core/model/facts/job.h"

namespace Ctl
{
Subcommand jobsSubcommand();
void writeJob(JsonWriter &json, const Core::Job &job);
} // namespace Ctl
