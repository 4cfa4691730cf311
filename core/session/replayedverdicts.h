// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/collect/recording.h"
#include "core/model/health/clusterview.h"

namespace Core
{
// The view that a replay shows at the start of a recording. Any thread.
ClusterView replayedView(const Recording &recording);

// The verdicts.txt of a bundle: the state of each verdict, then the sorted codes and severities of
// the problems. It contains no names.
QByteArray verdictsText(const Health &health);
} // namespace Core
