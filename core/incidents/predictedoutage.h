// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/prediction/prediction.h"

namespace Core
{
const Prediction *predictionForLossOf(const QList<Prediction> &predictions, const NodeName &node);
// The predicted length of the outage as an incident measures it: until the guest's start.
std::optional<TimeRange> predictedOutage(const Prediction &prediction, int guest);
} // namespace Core
