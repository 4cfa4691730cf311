// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/guests.h"
#include "core/model/health/problem.h"

// Why the last start, stop or migration of a guest failed on Proxmox VE 4 to 9. Pure; any thread.
namespace Core
{
enum class FailedOperation : quint8 { Start, Stop, Migration, Recovery };

struct GuestFailure {
    FailedOperation operation = FailedOperation::Start;
    NodeName node; // the node that logged the failure
    QDateTime at;
    QString reason; // as reported by Proxmox VE
    QString upid; // empty if the reason is from the HA journal
    // The HA manager's last error about the guest. Empty if there is none, or if it is the reason.
    QString haMessage;
};

// By guest. A failure is listed until the guest has reached the requested state or the operation is
// tried again, and for at most a day unless HA has given up on the guest.
QMap<int, GuestFailure> guestFailuresOf(const QList<GuestView> &guests,
                                        const ClusterSnapshot &snapshot, const QDateTime &now);
Message summaryOf(const GuestFailure &failure); // "Start failed on pve1: ..."

// One check result for each guest that HA has given up on for a known reason.
Problems haFailureProblems(const ClusterSnapshot &snapshot);
} // namespace Core
