// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/splitbrain/splitbrain.h"
#include "tests/histories/virtualcluster.h"

#include <random>

namespace Histories
{
// One random history out of its seed: guests write and move, links break, people change their minds
// and repairs fail at any place; then somebody brings it to its end in peace.
class RepairHistory
{
public:
    explicit RepairHistory(quint64 seed) : m_random(seed) { }
    // What was lost without having been named, or did not come back; empty: nothing.
    QString play();
    const QStringList &story() const { return m_story; } // for whoever reads a failure
    int repairs() const { return m_repairs; } // that got past the point of no return

private:
    // A loss that somebody chose by its name.
    struct Named {
        int node = 0;
        QStringList volumes;
        double at = 0; // s
    };

    int below(int count) { return int(m_random() % quint64(count)); }
    bool chance(int percent) { return below(100) < percent; }
    QString aNode() { return QStringLiteral("node%1").arg(1 + below(2)); }
    void live(int moments); // somebody or something changes, and time passes
    QString aMoment();
    QList<Core::ResourceName> open(const Core::ClusterSnapshot &now) const;
    Core::SplitBrainWish wishFor(const Core::ResourceName &resource,
                                 const Core::ClusterSnapshot &now, bool careful);
    // Empty: it was begun; else why the plan is blocked.
    QString repair(const Core::ResourceName &resource, bool careful);
    void run(const Core::ActionPlan &plan);
    Core::Outcome step(const Core::Step &step, int index, Core::JournalEntry &entry);
    void planMishap();
    QString bringToItsEnd();
    QString judged();

    std::mt19937_64 m_random;
    VirtualCluster m_cluster;
    QList<Core::JournalEntry> m_journal; // the newest first
    QList<Named> m_named;
    // A person started a guest while its volume was written, and the repair said so.
    struct Met {
        QString words;
        double from;
        double until;
    };
    QList<Met> m_met;
    QStringList m_story;
    int m_repairs = 0;
};
} // namespace Histories
