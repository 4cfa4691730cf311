// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/guests.h"
#include "core/model/health/problem.h"

// The differences between the nodes that do not prevent a failover, or are not known to. Pure.
namespace Core
{
// One problem for each unchecked setting of a running HA guest. Advice about optional devices that
// its peer lacks, and about mixed releases.
Problems guestFitProblems(const QList<GuestView> &guests, const ClusterSnapshot &snapshot);
bool hasUncheckedSettings(const ClusterSnapshot &snapshot); // even of a stopped guest
bool isSettingProblem(const Problem &problem); // of a guest or the cluster; a user must check it
bool isOpenSettingProblem(const Problem &problem); // not accepted, so Failover is unknown
// The value for ClusterSnapshot::acceptedSettings.
QStringList acceptedSettingsOf(const QList<Acceptance> &acceptances, const QDateTime &now);
ClusterSnapshot withSettingsAccepted(ClusterSnapshot snapshot, const Problems &problems);
// The Failover verdict without the settings that cannot be checked, which would keep it unknown
// permanently.
Verdict failoverWithoutUncheckedSettings(const ClusterSnapshot &snapshot);
} // namespace Core
