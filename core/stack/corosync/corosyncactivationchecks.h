// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/stack/corosync/corosyncactivationsteps.h"

namespace Core
{
// Before anything is written, checks the facts on the nodes that no probe reports.
Step nodeCheckStep(const CorosyncDraft &draft);
// Adds the steps that verify the end state after the reload.
void addVerificationSteps(CorosyncDraft &draft);
} // namespace Core
