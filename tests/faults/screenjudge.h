// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/monitor/clustermonitor.h"
#include "core/watch/alert.h"

#include <set>

namespace Faults
{
// What the guests really do, according to a simulation or to their own writes.
struct GuestTruth {
    std::set<int> serving;
    std::set<int> missed; // they are meant to run, and are stopped, frozen or lost
};

// Compares the verdicts, the banner, the rows, `status`, `check` and the alerts with the truth, and
// with each other.
class ScreenJudge
{
public:
    // Returns the complaints. Call it after each update of the monitor, with the new alerts.
    QStringList check(const Core::ClusterMonitor &monitor, const GuestTruth &truth,
                      const QDateTime &now, const QList<Watch::Alert> &alerts = {});

private:
    Core::SnapshotPtr m_judged;
    QMap<QString, QDateTime> m_wrongSince;
};
} // namespace Faults
