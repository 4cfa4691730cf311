// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/logevent.h"

#include <QStringList>

#include <optional>

// Log lines that state a fault without changing the state of the cluster. Their events have the
// kind Fault. Any thread.
namespace Core
{
enum class FaultEffect : quint8 {
    Shutdown, // orderly, but not planned
    NodeLoss,
    Disconnection, // the event's subject is the disconnected DRBD resource
    OwnIncident, // starts an incident even if no other line follows
    FenceHandler, // DRBD's fence handler; a fence that follows is automatic
    // Repeats a failure of the subject, which another program usually logs when it happens.
    Reminder,
    Unknown, // it may also be the result of another fault
};

struct StatedFault {
    FaultEffect effect;
    QString subject;
    Message sentence;
    // The problem ID of the fault's incident, matching the ID in the problem list where possible.
    // Empty if the fault alone is not an incident.
    QString problem;
};

std::optional<StatedFault> faultReportedBy(const LogEvent &event);
bool reportsFaultEffect(const LogEvent &event, FaultEffect effect);
Message faultDescriptionOf(const LogEvent &event); // empty if the event is not a fault

QStringList statedFaultPrograms();
QStringList statedFaultFragments();
} // namespace Core
