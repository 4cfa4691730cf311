// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

#include <QStringList>

#include <chrono>

namespace Gui
{
// Measures the outage of the running guests that a plan stops or restarts. Precision is limited by
// the poll interval: an outage starts with the first snapshot in which the guest is not running.
class GuestOutages
{
public:
    GuestOutages(const Core::ActionPlan &plan, const Core::ClusterSnapshot &before);
    void observe(const Core::ClusterSnapshot &snapshot, std::chrono::milliseconds now);
    void actionEnded(); // later outages are not attributed to the action
    QStringList lines() const; // one for each guest, or a summary if there are many

private:
    struct Outage {
        int guest = 0;
        QString name;
        bool restartPlanned = false;
        std::optional<std::chrono::milliseconds> since = {};
        std::optional<std::chrono::milliseconds> duration = {};
    };
    QList<Outage> m_outages;
};
} // namespace Gui
