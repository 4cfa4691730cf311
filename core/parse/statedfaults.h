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
    Disconnection, // of the DRBD resource in the event's subject
    OwnIncident, // no other line need follow
    FenceHandler, // DRBD's; a fence that follows was not ordered by a user
    Reminder, // of a failure of the subject that another program usually logs when it happens
    Unknown, // it may also be the result of another fault
};

struct StatedFault {
    FaultEffect effect;
    QString subject;
    Message sentence;
    // The problem id of its incident, as monitoring lists it if it can. Empty: by itself, the fault
    // is no incident.
    QString problem;
};

std::optional<StatedFault> faultStatedBy(const LogEvent &event);
bool statesFault(const LogEvent &event, FaultEffect effect);
Message faultSentenceOf(const LogEvent &event); // empty: it states no fault

QStringList statedFaultPrograms();
QStringList statedFaultFragments();
} // namespace Core
