// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/store/journalentry.h"

namespace Core
{
// The actions that the nodes have reported, in the form of audit entries with negative ids. Their
// times are those of the observation, so no other computer's clock affects a deadline.
class ObservedActions
{
public:
    // Returns true if an action has begun its first step, or has ended.
    bool update(const ClusterSnapshot &snapshot, const QDateTime &now);
    QList<JournalEntry> entries() const; // newest first

private:
    struct Followed {
        JournalEntry entry;
        Job job; // as last reported
        QDateTime seenAt;
    };

    static bool follow(Followed &action, const Job &job, const QDateTime &now);

    QList<Followed> m_actions; // newest first
    QMap<NodeName, QString> m_lastRuns;
    qint64 m_lastId = 0;
};
} // namespace Core
