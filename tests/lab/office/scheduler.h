// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "office/host.h"

namespace Lab::Office
{
// What pvescheduler does each minute. It also reverses the job of a guest that has failed over.
void runDueReplications(Host host);
} // namespace Lab::Office
