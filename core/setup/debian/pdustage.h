// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// A switched PDU as a second fencing level, for a node that loses power together with its BMC.
Stage pduStage();
} // namespace Core
