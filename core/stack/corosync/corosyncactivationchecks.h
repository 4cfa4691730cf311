// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/stack/corosync/corosyncactivationsteps.h"

namespace Core
{
// Checks on the nodes, before anything is written, of what no probe reports.
Step nodeCheckStep(const CorosyncDraft &draft);
// The steps that prove the end state after the reload.
void addVerificationSteps(CorosyncDraft &draft);
} // namespace Core
