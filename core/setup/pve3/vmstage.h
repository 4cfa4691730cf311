// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core::Pve3
{
// The part of the survey that reads the first guest's configuration.
QByteArray vmSurvey(const SetupSpec &spec);
// The only node that runs the first guest; empty if there is none.
NodeName guestHost(const SetupState &state);
// Returns a Skipped or Waiting report for the tests that require the guest to be running under HA.
std::optional<StageReport> waitingForGuestReport(const SetupState &state);

// rgmanager starts last at boot. A check before then would report the guest as unprotected.
Step awaitManagerStep(const NodeName &node);

// The First guest stage: creates a VM on the replicated storage and puts it under HA.
Stage vmStage();
} // namespace Core::Pve3
