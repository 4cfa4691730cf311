// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/faults/faultyconsole.h"
#include "tests/faults/lifejudge.h"
#include "tests/faults/virtualwatcher.h"

#include <QRandomGenerator>

namespace Faults
{
// A seeded sequence of actions, faults and repairs on one watched cluster, without a reset.
class Life
{
public:
    Life(FaultyCluster &cluster, quint32 seed);

    void live(int events); // stops at the first complaint
    const QStringList &complaints() const { return m_complaints; }
    const QStringList &story() const { return m_story; }

private:
    void runRoutine(const Routine &routine, bool withFault);
    bool runVerb(const Core::Verb &verb, bool withFault); // returns whether it is done
    QString pickFault();
    void causeFault();
    void repair();
    void checkRollbacks();
    void closeJobs();
    bool isWhole();
    void type(const QString &events);
    void tell(const QString &line);
    void complain(const QString &line);

    QRandomGenerator m_random;
    FaultyCluster &m_cluster;
    VirtualWatcher m_watcher{m_cluster};
    LifeJudge m_judge;
    int m_events = 0;
    QString m_toldOfLoss; // by plans and alerts, since the cluster was last healthy
    QStringList m_complaints;
    QStringList m_story;
};
} // namespace Faults
