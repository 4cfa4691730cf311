// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/savedcopies.h"
#include "core/store/outcome.h"
#include "tests/histories/history.h"

#include <QString>
#include <QStringList>

// The user's split-brain actions in Binôme. Each call plans from a new snapshot and runs the plan
// on a new console.
namespace Histories
{
struct RepairOptions {
    QString resource;
    int discardedNode = 2;
    QString folder = QStringLiteral("/var/lib/vz/saved");
    QStringList givenUp = {};
};
Core::Outcome repair(History &history, const RepairOptions &request);
Core::Outcome finish(History &history, const QString &resource);
Core::Outcome abandon(History &history, const QString &resource);
// Forces the restore unless it is recommended.
Core::Outcome restore(History &history, const Core::SavedVersion &version);
Core::Outcome drop(History &history, const Core::SavedVersion &version);
Core::Outcome acknowledge(History &history, const QString &resource);
void restoreRecommended(History &history);
} // namespace Histories
