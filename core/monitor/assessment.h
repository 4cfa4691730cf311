// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/fenceloop.h"
#include "core/incidents/incidentrecord.h"
#include "core/incidents/laterfaults.h"
#include "core/incidents/risingfailures.h"
#include "core/model/health/clusterview.h"
#include "core/model/health/healthassessment.h"
#include "core/model/health/problemrows.h"
#include "core/model/prediction/outlook.h"
#include "core/monitor/configurationadvice.h"

#include <functional>
#include <optional>

namespace Core
{
struct AssessmentInput {
    SnapshotPtr snapshot;
    bool isNewSnapshot = false; // otherwise it equals the assessed one, except for its counters
    QDateTime now; // UTC
    QDateTime opened; // when monitoring began
    AgeOf age;
    std::function<QByteArray(const EvidenceRef &)> output; // may be empty
    QList<IncidentRecord> incidents;
    bool hasStoredIncidents = false; // false for a recording
    QList<Acceptance> acceptances;
    Problems setupProblems;
};

// All that is derived from one snapshot at one time, and what the next assessment remembers of the
// earlier snapshots. It is a value, and refers to nothing that changes, so any thread can use it.
class Assessment
{
public:
    Assessment next(const AssessmentInput &input) const;
    Assessment withoutPast() const; // for a jump to another moment of a recording

    const ClusterView &view() const { return m_view; } // without the guests' homes
    const QList<ProblemRow> &problemRows() const { return m_problemRows; }
    const QHash<QString, Since> &problemAges() const { return m_problemAges; } // by topic
    const QList<Acceptance> &acceptances() const { return m_acceptances; }
    const QDateTime &time() const { return m_time; }
    // Set if the cluster has lost or regained its ability to fail over with this snapshot.
    const std::optional<Event> &failoverEvent() const { return m_failoverEvent; }

private:
    void takeSnapshot(const AssessmentInput &input);
    void findProblems(const AssessmentInput &input);

    ClusterView m_view;
    QList<ProblemRow> m_problemRows;
    QHash<QString, Since> m_problemAges;
    QList<Acceptance> m_acceptances;
    QDateTime m_time;
    std::optional<Event> m_failoverEvent;

    HealthAssessment m_health;
    FenceLoop m_fenceLoop;
    RisingFailures m_failures;
    LaterFaults m_laterFaults;
    ConfigurationAdvice m_configuration;
    Outlook m_outlook;
};
} // namespace Core
