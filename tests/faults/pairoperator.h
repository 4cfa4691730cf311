// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/faults/faultyconsole.h"
#include "tests/faults/pairjudge.h"

namespace Faults
{
// A person who opens a console with an empty data folder, and does exactly what it says. He takes
// the banner first, then the other problems, worst first.
class PairOperator
{
public:
    enum class Losses : quint8 { Declined, Confirmed };

    PairOperator(PairSite &site, PairJudge &judge) : m_site(site), m_judge(judge) { }

    Core::ClusterView openConsole();
    bool takeNextStep(Losses losses); // returns whether Binôme offered one
    // Returns false if the plan is refused, or asks for a loss that he declines.
    bool run(const Core::ActionPlan &plan, Losses losses, const Fault &fault = {});
    void type(const QString &events);
    const QStringList &obstacles() const { return m_obstacles; } // in the last takeNextStep()

private:
    bool follow(const QString &sentence, const Core::Problem &problem, Losses losses);
    bool tryPlan(const Core::ActionPlan &plan, const Core::Problem &problem, Losses losses);
    QList<Core::ActionPlan> plansOfRemedy(const Core::Problem &problem);

    PairSite &m_site;
    PairJudge &m_judge;
    bool m_hasActed = true; // his console stays open while he only waits
    QStringList m_obstacles;
    QMap<QString, QString> m_failed; // the errors since his last progress, by plan
};

// The view of a console that knows only this snapshot.
Core::ClusterView viewOfFirstSnapshot(const Core::SnapshotPtr &snapshot, const QDateTime &now);
} // namespace Faults
