// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/sites/pacemakersite.h"
#include "tests/sites/siteshell.h"

#include <QMap>

// The judge of the generated sites: Pacemaker's own scheduler. It shares no code with core.
namespace Sites
{
// The CIB of the site once its resources have started, and its late settings have taken effect.
QString settledCib(const PacemakerSite &site, const SiteShell &shell);

struct LossOutcome {
    // "goes-on", "restarts" or "stays-down", for each running resource outside a clone, and for
    // each clone that is promoted on one node only.
    QMap<QString, QByteArray> fates;
    // Fencing is enabled, and the survivor runs every resource that ran anywhere.
    bool isSurvived = true;
};
LossOutcome judgeLossOf(int lost, const PacemakerSite &site, const QString &cib,
                        const SiteShell &shell);
} // namespace Sites
