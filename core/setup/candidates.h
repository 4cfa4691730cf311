// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/survey.h"

// The values that the survey found for a setting of a node. They only help the user to choose: the
// checks of a stage decide whether a value is accepted. Pure; any thread.
namespace Core
{
struct Candidate {
    QString value; // if empty, `detail` explains why nothing was found
    Message detail; // a description, or why the value cannot be used
    bool isUsable = true;
    friend bool operator==(const Candidate &, const Candidate &) = default;
};

using CandidateFinder = QList<Candidate> (*)(const MachineSurvey &survey, const SetupNode &node);
// `key` is a key of the node's "setup" object, or "bmc". Returns null if the setting cannot be
// discovered.
CandidateFinder candidateFinderFor(const QString &key);
} // namespace Core
