// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/faults/faultyconsole.h"
#include "tests/faults/lifejudge.h"
#include "tests/faults/virtualwatcher.h"

#include <QRandomGenerator>

namespace Faults
{
enum class Repairs : quint8 {
    Typed, // by an administrator on the nodes
    Offered, // by the jobs that the problems offer, where they can run
};

// A seeded sequence of actions, faults and repairs on one watched cluster, without a reset.
class Life
{
public:
    Life(FaultyCluster &cluster, quint32 seed, Repairs repairs = Repairs::Typed);

    void live(int events); // stops at the first complaint
    const QStringList &complaints() const { return m_complaints; }
    const QStringList &story() const { return m_story; }
    int offeredJobs() const { return m_offeredJobs; }

private:
    void runRoutine(const Routine &routine, bool withFault);
    bool runVerb(const Core::Verb &verb, bool withFault); // returns whether it is done
    QString pickFault();
    void causeFault();
    void repair();
    bool runOfferedJob(); // returns whether there was one
    void checkRollbacks();
    void closeJobs();
    bool isWhole();
    GuestTruth guestTruth() const;
    void type(const QString &events);
    void tell(const QString &line);
    void complain(const QString &line);

    QRandomGenerator m_random;
    FaultyCluster &m_cluster;
    Repairs m_repairs;
    VirtualWatcher m_watcher{m_cluster};
    LifeJudge m_judge;
    ScreenJudge m_screen;
    int m_events = 0;
    int m_offeredJobs = 0;
    std::function<bool()> m_hasStoppedAsAsked; // for a stop of the cluster that was interrupted
    QString m_toldOfLoss; // by plans and alerts, since the cluster was last healthy
    QStringList m_complaints;
    QStringList m_story;
};
} // namespace Faults
