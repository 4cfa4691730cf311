// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace Core
{
struct ClusterSnapshot;

// Whether messages about this cluster say "resource", as Pacemaker does, instead of "guest".
bool usesResourceTerms(const ClusterSnapshot &snapshot);
} // namespace Core
