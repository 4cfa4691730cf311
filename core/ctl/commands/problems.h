// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/output/jsonwriter.h"
#include "core/ctl/subcommand.h"
#include "core/model/facts/clustersnapshot.h"
#include "core/model/health/problem.h"

#include <QStringList>

namespace Core
{
class Session;
}

namespace Ctl
{
Subcommand problemsSubcommand();

// The problems of a polled cluster, with the acceptances and ages that this computer has stored.
Core::Problems loadClusterProblems(Core::Session &session);
// The keys are a public interface, see binomectl-problems(1).
using ProblemWriter = std::function<void(JsonWriter &, const Core::Problem &)>;
ProblemWriter problemWriter(const Core::ClusterSnapshot &snapshot); // which must outlive it
QString problemsText(const Core::Problems &problems, const Core::ClusterSnapshot &snapshot);
// "90m", "12h" or "7d", up to ten years; none for anything else.
std::optional<std::chrono::seconds> parseAcceptanceTime(const QString &text);
} // namespace Ctl
