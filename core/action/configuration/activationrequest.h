// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/conffiles.h"
#include "core/clusterconf/lint.h"
#include "core/plan/plan.h"

// A request to activate a new cluster configuration file.
namespace Core
{
struct ActivationRequest {
    QByteArray text; // the whole new file
    // SHA-256 (lower-case hex) of the committed file that the edit started from, and of the pending
    // file (empty if there was none). Any other content is a concurrent change and stops the
    // action.
    QByteArray openedSha256;
    QByteArray pendingSha256;
    QHash<NodeName, QString> rootPrefixes; // root prefix of each node that has one in the profile
    QByteArray running; // the active file, to determine what changes
};

// Adds the lint results of the new file to its plan. A file with a known error is not tried on the
// cluster. Notes, and the warnings that the running file has too, appear only in the editor.
void addLintFindings(ActionPlan &plan, const LintResult &checked, LintResult running = {});
// The highest version that any node runs or has committed, or 0 if no version is known.
quint32 highestVersionKnown(const ClusterSnapshot &snapshot);
} // namespace Core
