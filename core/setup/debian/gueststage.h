// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// A libvirt guest that Pacemaker runs on its DRBD resource.
Stage debianGuestStage();
} // namespace Core
