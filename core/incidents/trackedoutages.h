// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentrecord.h"
#include "core/incidents/repairoutages.h"
#include "core/incidents/replicarestarts.h"
#include "core/incidents/trackedmoment.h"
#include "core/model/health/guestoutages.h"

#include <QMultiHash>
#include <QSet>

namespace Core
{
// Follows the guests that an observed incident has taken down, and writes their outages to its
// record. Guests are identified by shortGuestName().
class TrackedOutages
{
public:
    explicit TrackedOutages(QList<Prediction> predictions); // made before the incident
    explicit TrackedOutages(const IncidentRecord &stored);

    const QSet<QString> &down() const { return m_down; } // the guests with an ongoing outage
    // Whether that was predicted for every guest that went down.
    bool restartWithCurrentData() const { return m_restartsWithCurrentData; }
    bool sawRepair() const { return m_repair.sawRepair(); }
    // Whether a problem shows that one of the guests is still down, or may be.
    bool missesGuest(const IncidentRecord &record, const ClusterView &view) const;

    // Returns the record's new outage, or null if it has this one already.
    IncidentOutage *add(IncidentRecord &record, const GuestOutage &outage,
                        const TrackedMoment &moment);
    // For a guest that was never seen running. Its outage starts with the incident.
    void infer(IncidentRecord &record, const GuestView &guest, const NodeName &host);
    // Returns the outages of the guests that a split-brain repair keeps stopped.
    QList<GuestOutage> observeRepair(const TrackedMoment &moment);
    // Returns whether an outage got its end.
    bool closeEnded(IncidentRecord &record, const TrackedMoment &moment);
    void noteLosslessFailover(IncidentRecord &record, const ClusterView &view) const;
    void interrupt() { m_unobserved = m_down; }
    void forgetPredictions() { m_predictions.clear(); }

private:
    IncidentOutage &append(IncidentRecord &record, IncidentOutage outage);
    bool closeIfEnded(IncidentRecord &record, qsizetype index, const HaStatus *ha,
                      const TrackedMoment &moment);

    QList<Prediction> m_predictions;
    bool m_restartsWithCurrentData = true;
    ReplicaRestarts m_replicas;
    RepairOutages m_repair;
    QMultiHash<QString, qsizetype> m_indexes; // of the record's outages, by guest
    QSet<QString> m_down;
    QSet<QString> m_unobserved; // guests of m_down that may have started unnoticed
};
} // namespace Core
