// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/firstof.h"
#include "core/stack/jobplans.h"
#include "tests/testmain.h"
#include "tests/unit/pveguests.h"
#include "tests/unit/pvepair.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// Guest 100 runs, and 101 is in the requested state "stopped".
ClusterSnapshot withStopList(const QByteArrayList &listed, const QByteArray &jobs = {})
{
    PvePair pair;
    pair.running[1].clear();
    pair.serviceStates[1] = "stopped";
    pair.haRules = "vm: 100\nvm: 101\n\tstate stopped";
    for (const QByteArray &service : listed)
        pair.moreHaLines += "binome-stopped-guests:" + service + '\n';
    return withOutput(pair.snapshot(), pve1, "jobs", jobs);
}

Health healthWithStopList(const QByteArrayList &listed)
{
    return healthOf(withStopList(listed));
}
} // namespace

class TstUnfinishedStop : public QObject
{
    Q_OBJECT
private slots:
    void anIntentionallyStoppedGuestIsNotAFault()
    {
        const Health health = healthWithStopList({});
        QCOMPARE(health.service.state, VerdictState::Ok);
        QVERIFY(!PvePair::found(health, u"pve.unfinishedStop"_s));
    }

    void aGuestLeftStoppedIsNotGreen()
    {
        const Verdict service = healthWithStopList({"vm:100", "vm:101", "vm:101"}).service;
        QCOMPARE(service.state, VerdictState::Warning);
        QVERIFY(logText(service.headline).startsWith(u"1 guest"));
    }

    void aStopOfTheFirstReleaseIsOneJob()
    {
        const ClusterSnapshot now = withStopList({"vm:101"});
        const Problems problems = healthOf(now).problems;
        const Problem *stopped = firstWith(problems, &Problem::kind, ProblemKind::ClusterStopped);
        QVERIFY(stopped);
        const Problem &cause = rootCauseOf(*stopped, problems);
        QCOMPARE(cause.remedy, Remedy::ResumeJob);
        QVERIFY(!firstWith(problems, &Problem::code, u"pve.unfinishedStop"_s));
        const ActionPlan resume = planJobResumption(cause.subject, now);
        QCOMPARE(blockersOf(resume), QString());
        QCOMPARE(resume.verb.value().kind, VerbKind::ColdStart);
        QVERIFY(commandsOf(planJobAbandonment(cause.subject, now))
                    .value(0)
                    .contains(u"binome-stopped-guests"));
    }

    void aStopThatHoldsItsLeaseIsNotUnfinished()
    {
        const Health health = healthOf(withStopList({"vm:101"}, "lease a-b 1 ann@desk\n"));
        QVERIFY(!firstWith(health.problems, &Problem::kind, ProblemKind::JobUnfinished));
    }

    void aStaleStopListIsReportedWithoutDegradingTheService()
    {
        const Health health = healthWithStopList({"vm:100", "ct:999"});
        QCOMPARE(health.service.state, VerdictState::Ok);
        QVERIFY(PvePair::found(health, u"pve.unfinishedStop"_s));
    }
};

BINOME_TEST(TstUnfinishedStop)
#include "tst_unfinishedstop.moc"
