// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/incidentrecordings.h"

#include "core/collect/recorder.h"
#include "core/incidents/incidentstore.h"

namespace Core
{
void retainIncidentRecordings(const IncidentStore &incidents, Recorder &recorder)
{
    const auto update = [&incidents, &recorder] {
        // An incomplete list would release recordings that are still needed.
        if (incidents.isLoading() || !incidents.storageProblem().isEmpty())
            return;
        QList<QDateTime> moments;
        for (const IncidentRecord &incident : incidents.records()) {
            moments << incident.from << incident.until;
            for (const TimelineEntry &entry : incident.causeEvidence + incident.timeline)
                moments << entry.at;
        }
        recorder.keep(periodsAround(moments));
    };
    QObject::connect(&incidents, &IncidentStore::loaded, &recorder, update);
    QObject::connect(&incidents, &IncidentStore::changed, &recorder, update);
}
} // namespace Core
