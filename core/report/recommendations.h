// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentrecord.h"

namespace Core
{
// Measures that would prevent or shorten an incident of this kind.
MessageList recommendationsFor(const IncidentRecord &incident);
} // namespace Core
