// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/diagnostics/bundle.h"

namespace Core
{
// The form of a bundle that can be sent to strangers: its snapshot, profile and versions with
// Pseudonyms, and none of its logs. The snapshot is replayed, and the notes say whether it still
// gives the same verdicts. Any thread; slow.
BundleContent anonymizedBundle(const Bundle &bundle);
} // namespace Core
