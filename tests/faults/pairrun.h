// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/faults/pairoperator.h"
#include "tests/faults/screenjudge.h"
#include "tests/faults/virtualwatcher.h"

namespace Faults
{
// Two faults on a watched cluster, and one of their endings.
class PairRun
{
public:
    explicit PairRun(PairSite &site);

    QString cause(const QString &fault); // by its name; returns why it cannot occur, if so
    void endByOperator();
    void endUnattended();

    // Repairs the power supply of a node, and plans Restore redundancy for it.
    Core::ActionPlan prepareRestoration(int node);
    void runWithFault(const Core::ActionPlan &plan, const Fault &fault);

    const PairJudge &judge() const { return m_judge; }

private:
    void watch();
    bool isGreen() const;

    PairSite &m_site;
    FaultyCluster &m_cluster;
    PairJudge m_judge{m_site};
    PairOperator m_operator{m_site, m_judge};
    VirtualWatcher m_watcher{m_cluster};
    ScreenJudge m_screen;
    QList<PairFault> m_faults;
    std::string m_judgedState;
};
} // namespace Faults
