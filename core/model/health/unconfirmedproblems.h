// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/health.h"

namespace Core
{
// Keeps each announced problem that is no longer reported, until its subject is read as healthy.
// A user who accepts such a problem says that the subject is gone.
void keepUnconfirmedProblems(Problems &problems, const HealthContext &context,
                             const ClusterSnapshot &snapshot);
} // namespace Core
