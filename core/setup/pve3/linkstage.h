// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core::Pve3
{
// The Network stage: checks the cluster link, and configures the replication interface.
Stage linkStage();
} // namespace Core::Pve3
