// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

class QDateTime;

// Copies the accepted guest settings and design risks into the snapshot, so that the verdicts, the
// predictions and the plans all count them as checked. Main thread.
namespace Core
{
class Clock;
class IncidentStore;
class SnapshotStore;

void publishAcceptedSettings(const IncidentStore &incidents, SnapshotStore &store,
                             const QDateTime &now, const QStringList &profileRisks = {});
// Publishes them whenever an acceptance changes or expires. The store and the clock must outlive
// `incidents`.
void followAcceptedSettings(IncidentStore &incidents, SnapshotStore &store, const Clock &clock,
                            const QStringList &profileRisks = {});
} // namespace Core
