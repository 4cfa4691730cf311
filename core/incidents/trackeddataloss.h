// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentconditions.h"
#include "core/incidents/trackedoutages.h"
#include "core/incidents/unreplicatedwrites.h"

namespace Core
{
// Writes to the record of an observed incident which data is at risk, and which was lost.
class TrackedDataLoss
{
public:
    enum class Observation : quint8 { Continuous, Interrupted };

    void noteRisk(IncidentRecord &record, const IncidentCondition &condition);
    void addLoss(IncidentRecord &record, const ObservedLoss &loss);
    // Call when the outages, or the fate of the newer writes, have changed.
    void describe(IncidentRecord &record) const;
    // Call when the incident ends.
    void conclude(IncidentRecord &record, const TrackedOutages &outages,
                  const QList<JournalEntry> &actions, Observation observation) const;

private:
    // Kept in memory because it changes too often to be stored each time.
    Message m_dataAtRisk;
    bool m_wasWrittenOnBothSides = false;
    QList<ObservedLoss> m_losses;
    Message m_storedLossText; // from before this process continued the record
};
} // namespace Core
