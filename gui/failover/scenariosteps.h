// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/failover/scenario.h"

namespace Gui
{
struct ScenarioStep {
    QString label; // a time since the failure, or the name of a requirement; may be empty
    Tone tone = Tone::Neutral;
    QString text;
    QList<Core::EvidenceRef> evidence = {};
    friend bool operator==(const ScenarioStep &, const ScenarioStep &) = default;
};

// Both leave out the guests that do not match the filter, and cut a long list short.
QList<ScenarioStep> sequenceOf(const Scenario &scenario, const QString &filter, bool resources);
// The requirements that are not met or unchecked, each once for all the guests it applies to.
QList<ScenarioStep> openRequirementsOf(const Scenario &scenario, const QString &filter,
                                       bool resources);
} // namespace Gui
