// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/conffiles.h"
#include "core/clusterconf/lint.h"
#include "core/plan/plan.h"

// A new file of the cluster's configuration, to be made the running one.
namespace Core
{
struct ActivationRequest {
    QByteArray text; // the whole new file
    // SHA-256, lower-case hex, of the committed file the change began from; of the pending one too,
    // empty: there was none. Anything else found there is somebody else's change and stops us.
    QByteArray openedSha256;
    QByteArray pendingSha256;
    QHash<NodeName, QString> rootPrefixes; // of the profile's nodes; absent: none
    QByteArray running; // the file in force, to determine what changes
};

// What our checks say of the new file, into its plan: an error that they know of is not tried on
// the cluster, and notes stay in the editor.
void addLint(ActionPlan &plan, const LintResult &checked);
// One above every version that any node runs or has committed; 0: none is known.
quint32 highestVersionKnown(const ClusterSnapshot &snapshot);
} // namespace Core
