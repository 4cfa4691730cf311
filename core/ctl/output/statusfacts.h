// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/output/statusjson.h"

namespace Ctl
{
// Writes the probe results of one machine, one JSON member per fact.
void writeMachine(JsonWriter &json, const Core::Machine &machine, const Core::SnapshotStore &store);
} // namespace Ctl
