// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/splitbrain/splitbrain.h"

#include <memory>

namespace Gui
{
// What the journal tells of earlier repairs, for every plan of a repair, also one that is made
// again long after its window was closed. Main thread; its planners may be called by any.
class SplitBrainMemory
{
public:
    SplitBrainMemory();
    void take(const QList<Core::JournalEntry> &entries); // the newest first
    // cluster: by its profile's name, as the journal knows it; a snapshot has that of cluster.conf.
    Core::Planner planner(const QString &cluster, const Core::SplitBrainWish &wish) const;
    // Resources whose sides are together again while a repair of theirs has not ended.
    QList<Core::ResourceName> unfinished(const QString &cluster,
                                         const Core::ClusterSnapshot &snapshot) const;

private:
    struct Shared;
    std::shared_ptr<Shared> m_shared;
    // Looked through. The list itself, so that no other one can come to lie where it lay.
    QList<Core::JournalEntry> m_taken;
};
} // namespace Gui
