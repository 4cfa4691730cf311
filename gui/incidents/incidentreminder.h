// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/message.h"

#include <QStringList>

namespace Core
{
class ClusterMonitor;
struct IncidentRecord;
} // namespace Core

namespace Gui
{
// The banner's reminder of past incidents, shown until they are acknowledged.
struct IncidentReminder {
    // The incident named in the sentence comes first. Empty if there is no reminder.
    QStringList ids = {};
    Core::Message headline = {};
    Core::Message sentence = {};
    friend bool operator==(const IncidentReminder &, const IncidentReminder &) = default;
};

// Returns a reminder of the missed incidents, or else of the incident that was just resolved.
IncidentReminder makeIncidentReminder(Core::ClusterMonitor &monitor);
bool awaitsAcknowledgement(const Core::IncidentRecord &incident);
} // namespace Gui
