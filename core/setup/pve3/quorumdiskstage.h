// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core::Pve3
{
// The Quorum server stage: adds a quorum disk over iSCSI, without a loss of quorum.
Stage quorumDiskStage();
} // namespace Core::Pve3
