// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/acceptedsettings.h"

#include "core/base/clock.h"
#include "core/collect/snapshotstore.h"
#include "core/incidents/acceptances.h"
#include "core/incidents/incidentstore.h"
#include "core/model/health/fitproblems.h"

#include <QTimer>

namespace Core
{
void publishAcceptedSettings(const IncidentStore &incidents, SnapshotStore &store,
                             const QDateTime &now, const QStringList &profileRisks)
{
    const QStringList risks = acceptedRisksOf(incidents.acceptances(), profileRisks, now);
    if (risks != store.current()->acceptedRisks)
        store.apply({{.observer = Workstation(), .facts = {AcceptedRisksFact{risks}}}});
    const QStringList settings = acceptedSettingsOf(incidents.acceptances(), now);
    if (settings != store.current()->acceptedSettings)
        store.apply({{.observer = Workstation(), .facts = {AcceptedSettingsFact{settings}}}});
}

void followAcceptedSettings(IncidentStore &incidents, SnapshotStore &store, const Clock &clock,
                            const QStringList &profileRisks)
{
    publishAcceptedSettings(incidents, store, clock.now(), profileRisks);
    auto *timer = new QTimer(&incidents);
    timer->setSingleShot(true);
    QObject::connect(timer, &QTimer::timeout, timer,
                     [&incidents, &store, &clock, timer, profileRisks] {
                         constexpr std::chrono::seconds expiryCheckInterval{10};
                         publishAcceptedSettings(incidents, store, clock.now(), profileRisks);
                         if (!store.current()->acceptedSettings.isEmpty()
                             || !store.current()->acceptedRisks.isEmpty())
                             timer->start(expiryCheckInterval);
                     });
    // Deferred, because the tracker must not get a new snapshot while it changes the incidents.
    for (const auto signal : {&IncidentStore::changed, &IncidentStore::loaded})
        QObject::connect(&incidents, signal, timer, [timer] { timer->start(0); });
}
} // namespace Core
