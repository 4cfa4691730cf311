// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/splitbrain/repairplan.h"

#include <memory>

namespace Gui
{
// Supplies repair plans with the repairs that release 0.1 left unfinished, which only the audit log
// records. Main thread; its planners may be called from any thread, also after their window has
// closed.
class SplitBrainMemory
{
public:
    SplitBrainMemory();
    void loadAuditEntries(const QList<Core::JournalEntry> &entries); // the newest first
    // `cluster` is the profile's name, as used in the audit log.
    Core::Planner planner(const QString &cluster, const Core::RepairRequest &request) const;
    // Returns the connected resources that have an unfinished repair.
    QList<Core::ResourceName> unfinished(const QString &cluster,
                                         const Core::ClusterSnapshot &snapshot) const;

private:
    struct Shared;
    std::shared_ptr<Shared> m_shared;
    // A copy of the list is kept so that another list cannot be allocated at the same address.
    QList<Core::JournalEntry> m_loadedEntries;
};
} // namespace Gui
