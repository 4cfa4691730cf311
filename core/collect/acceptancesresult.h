// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/provider/provider.h"

// The risks and settings that the user has accepted, in the form of a probe result. They change the
// verdicts, so the snapshot of a bundle records them.
namespace Core
{
// nullopt if nothing is accepted.
std::optional<ProbeResult> acceptancesResult(const ClusterSnapshot &snapshot, const QDateTime &now);
// nullopt for any other result.
std::optional<Patch> acceptancesPatch(const ProbeResult &result);
} // namespace Core
