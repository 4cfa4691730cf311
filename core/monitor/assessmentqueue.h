// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/snapshotdiff.h"

#include <functional>

namespace Core
{
// A reason to assess a cluster, and what has to follow.
struct AssessmentRequest {
    SnapshotPtr snapshot = {}; // null to assess the current one again
    QList<Event> events = {}; // since the previous snapshot
    std::function<QByteArray(const EvidenceRef &)> output = {}; // of the probes, at that time
    bool advancesIncidents = false;
    bool announcesChange = false; // a new snapshot always does
    bool refreshesAges = false;

    bool isEmpty() const
    {
        return !snapshot && !advancesIncidents && !announcesChange && !refreshesAges;
    }
};

// The requests that wait while an assessment runs, oldest first. No event is lost. A snapshot with
// events keeps its turn, and one without is replaced by the next. A full queue replaces its newest
// snapshot in any case, because a longer queue would delay the next fault.
class AssessmentQueue
{
public:
    static constexpr qsizetype capacity = 4;

    void add(const AssessmentRequest &request);
    AssessmentRequest take() { return m_waiting.takeFirst(); }
    bool isEmpty() const { return m_waiting.isEmpty(); }

private:
    QList<AssessmentRequest> m_waiting;
};
} // namespace Core
