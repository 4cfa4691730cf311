// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/pve/pvefacts.h"

namespace Core
{
// Marks the jobs that setup created, and may delete again.
inline constexpr QStringView setupJobComment = u"binome-setup";

// A storage replication job of a guest.
struct ReplicatedGuest {
    PveSetupGuest guest;
    QString job; // "100-0"
    QStringList volumes;
};
// Uses the guest's existing job, or else the one that createJobStep() creates.
ReplicatedGuest replicatedGuestOf(const PveSetupGuest &guest, const SetupState &state);

Step createJobStep(const SetupSpec &spec, const ReplicatedGuest &replicated);
Step replicateNowStep(const SetupSpec &spec, const ReplicatedGuest &replicated);
Step deleteJobStep(const SetupSpec &spec, const ReplicatedGuest &replicated);
} // namespace Core
