// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentrecord.h"
#include "core/incidents/unreplicatedwrites.h"

namespace Core
{
// Says which writes were lost, in one sentence for the guests that have lost the same writes.
Message observedLossesText(QList<ObservedLoss> losses, const IncidentRecord &record);
} // namespace Core
