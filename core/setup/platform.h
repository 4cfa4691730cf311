// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// A system on which setup can build a cluster.
struct Platform {
    const char *id; // the value of "setup.platform"; never changes
    const char *test; // a shell command that succeeds on a node of this platform
    // The part of the survey script that only this platform needs, for a node or the quorum server.
    QByteArray (*survey)(const SetupSpec &spec, const NodeName &machine);
    QList<Stage> stages; // in order
    // The plans that are expected after `first`, the stage's next plan, which is not blocked. May
    // add steps to `first` that only the window needs.
    QList<JobPart> (*extendJob)(const Stage &stage, const StageRequest &request, ActionPlan &first);
};

const QList<Platform> &allPlatforms(); // the first is the default
const Platform *platformNamed(const QString &id); // null for an unknown ID
// Returns the platform that the nodes reported. Falls back to the setup file, then to the default.
const Platform &platformOf(const SetupState &state);
const Stage *stageNamed(const QString &id, const Platform &platform = allPlatforms().first());
} // namespace Core
