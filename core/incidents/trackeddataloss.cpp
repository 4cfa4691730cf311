// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/trackeddataloss.h"

#include "core/incidents/auditedincidents.h"
#include "core/incidents/observedlossestext.h"
#include "core/incidents/replicarestarts.h"

#include <utility>

namespace Core
{
void TrackedDataLoss::noteRisk(IncidentRecord &record, const IncidentCondition &condition)
{
    if (condition.dataAtRisk.isEmpty() || record.dataLossIsObserved)
        return;
    m_dataAtRisk = condition.dataAtRisk;
    if (record.dataLoss == DataLoss::None)
        record.dataLoss = DataLoss::Unknown;
    const bool becomesCertain
        = condition.losesData && !std::exchange(m_wasWrittenOnBothSides, true);
    if (becomesCertain || record.dataLossDetail.isEmpty())
        record.dataLossDetail = m_dataAtRisk;
}

void TrackedDataLoss::addLoss(IncidentRecord &record, const ObservedLoss &loss)
{
    if (m_losses.isEmpty() && record.dataLossIsObserved)
        m_storedLossText = record.dataLossDetail;
    m_losses << loss;
    record.dataLoss = DataLoss::Some;
    record.dataLossIsObserved = true;
    describe(record);
}

// A stored text already has the restarts on replicas.
void TrackedDataLoss::describe(IncidentRecord &record) const
{
    if (!record.dataLossIsObserved)
        return noteReplicaRestarts(record);
    if (m_losses.isEmpty())
        return;
    record.dataLossDetail = m_storedLossText;
    if (m_storedLossText.isEmpty())
        noteReplicaRestarts(record);
    const Message observed = observedLossesText(m_losses, record);
    record.dataLossDetail = record.dataLossDetail.isEmpty()
        ? observed
        : message("%1. %2", {MessageList{record.dataLossDetail}, MessageList{observed}});
}

void TrackedDataLoss::conclude(IncidentRecord &record, const TrackedOutages &outages,
                               const QList<JournalEntry> &actions, Observation observation) const
{
    if (record.dataLossIsObserved)
        return;
    if (!m_dataAtRisk.isEmpty())
        record.dataLossDetail = m_dataAtRisk;
    if (record.type == IncidentType::SplitBrain) {
        if (setDataLossFromRepair(record, actions))
            return;
        if (outages.sawRepair())
            record.dataLossDetail = Message::tr("The audit log of the console that ran the "
                                                "repair shows what was saved and restored.");
        else if (m_wasWrittenOnBothSides && observation == Observation::Continuous)
            record.dataLoss = DataLoss::Some;
        return;
    }
    const bool wasFullyObserved
        = observation == Observation::Continuous && record.before.at.isValid();
    const bool mayLoseData = !record.dataLossDetail.isEmpty() || !outages.restartWithCurrentData()
        || record.type == IncidentType::ClusterUnreachable || record.type == IncidentType::Problem;
    if (record.dataLoss == DataLoss::Unknown && wasFullyObserved && !mayLoseData)
        record.dataLoss = DataLoss::None;
}
} // namespace Core
