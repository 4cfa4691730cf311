// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/watch/alert.h"
#include "mechanisms/simulation.h"

#include <QMap>

namespace Faults
{
// Compares the alerts with the troubles. It knows nothing of the product's problems or effects.
class LifeJudge
{
public:
    // Troubles that begin with one of these are intended, and need no alert.
    QStringList intended;
    bool expectsSilence = true; // no fault has happened since the cluster was last healthy

    // Returns the complaints.
    QStringList check(const QStringList &troubles, Lab::Time now,
                      const QList<Watch::Alert> &alerts);
    // Judges the alerts since the last call.
    QStringList checkMessages(bool hadOneCause);
    void measureOutages(QStringList down, const QDateTime &now);
    QStringList checkOutages(const QList<Core::IncidentRecord> &reported) const;
    QList<Watch::Alert> openAlerts() const { return m_open.values(); }

private:
    bool isAnnounced(const QString &trouble) const;

    QMap<QString, Watch::Alert> m_open; // by incident
    QMap<QString, bool> m_hasWorsened; // by incident and type
    QMap<QString, Lab::Time> m_unannouncedSince;
    QList<Watch::Alert> m_sent;
    QList<Core::IncidentOutage> m_measured;
};
} // namespace Faults
