// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/clusterview.h"
#include "core/store/journalentry.h"

#include <functional>

namespace Core
{
using OutputOf = std::function<QByteArray(const EvidenceRef &)>; // the last output of a probe

// The cluster at the time of one evaluation.
struct TrackedMoment {
    const ClusterView &view;
    QDateTime now;
    const OutputOf &output; // may be empty
    const QList<JournalEntry> &actions; // the actions on this cluster
};
} // namespace Core
