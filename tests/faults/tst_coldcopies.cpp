// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/safety/copyguard.h"
#include "core/model/facts/firstof.h"
#include "tests/faults/articlepairs.h"
#include "tests/faults/faultyconsole.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Faults;
using namespace Qt::StringLiterals;

namespace
{
// The console has seen the result of the events, and then both nodes were shut down by hand.
void stopAfter(ArticlePairs &site, const QString &events)
{
    site.play(events);
    site.snapshot();
    site.play(u"shutdown node1; shutdown node2; wait 200"_s);
}
} // namespace

// After a degraded stop, DRBD's init script promotes each copy without waiting for the other.
class TstColdCopies : public QObject
{
    Q_OBJECT
private slots:
    void aStartOfCopiesThatWereApartNamesTheLoss_data()
    {
        QTest::addColumn<Verb>("verb");
        for (const int node : {1, 2}) {
            QTest::addRow("cold start %d", node) << Verb{VerbKind::ColdStart, nodeName(node)};
            QTest::addRow("power on %d", node) << Verb{VerbKind::PowerOn, nodeName(node)};
        }
    }

    void aStartOfCopiesThatWereApartNamesTheLoss()
    {
        QFETCH(const Verb, verb);
        ArticlePairs apart;
        stopAfter(apart, u"cut drbd; wait 150"_s);
        const ActionPlan plan = apart.plan(verb);
        QVERIFY(!plan.blocked());
        QVERIFY2(plan.confirmation.expected.contains(verb.node == nodeName(1) ? u"102" : u"100"),
                 qPrintable(plan.confirmation.expected));

        ArticlePairs healthy;
        stopAfter(healthy, u"wait 150"_s);
        const ActionPlan plain = healthy.plan(verb);
        QVERIFY(!losesWrites(plain));
        QVERIFY(!firstWith(plain.findings, &Finding::id, u"start.unread"_s));
    }

    void theDemotionThatProtectsWritesDoesNotClaimToLoseThem()
    {
        ArticlePairs site;
        site.play(u"cut drbd; wait 150"_s);
        site.snapshot();
        site.play(u"power-cut node2 --with-bmc; wait 150"_s);
        const ActionPlan plan = site.plan(
            {.kind = VerbKind::Secondary, .node = nodeName(1), .resource = ResourceName(u"r2"_s)});
        QVERIFY(!plan.blocked());
        QVERIFY2(!losesWrites(plan), qPrintable(plan.confirmation.expected));
    }

    void aStartDoesNotWaitForAResyncToALostDisk()
    {
        ArticlePairs site;
        stopAfter(site, u"disk-fail node1 r1; wait 60"_s);
        const ActionResult result
            = FaultyConsole(site).runPlan(site.plan({VerbKind::ColdStart, nodeName(1)}));
        QVERIFY2(result.outcome.kind == OutcomeKind::Done, qPrintable(result.text()));
        QVERIFY2(result.text().contains(u"node1 has no disk for r1"), qPrintable(result.text()));
    }

    void aNewConsoleSaysWhatItCannotRead()
    {
        ArticlePairs site;
        stopAfter(site, u"cut drbd; wait 150"_s);
        site.reopenConsole();
        const ActionPlan plan = site.plan({VerbKind::ColdStart, nodeName(1)});
        QVERIFY(firstWith(plan.findings, &Finding::id, u"start.unread"_s));
    }

    void aNewConsoleKeepsTheGuestsOffTheOlderCopies_data()
    {
        QTest::addColumn<int>("first");
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("meanwhile");
        for (const int node : {1, 2}) {
            QTest::addRow("cut %d", node) << node << u"cut drbd; wait 150"_s << u"wait 1"_s;
            QTest::addRow("repaired %d", node) << node << u"cut drbd; wait 150"_s << u"heal drbd"_s;
            QTest::addRow("healthy %d", node) << node << u"wait 150"_s << u"wait 1"_s;
        }
    }

    void aNewConsoleKeepsTheGuestsOffTheOlderCopies()
    {
        QFETCH(const int, first);
        QFETCH(const QString, before);
        QFETCH(const QString, meanwhile);
        ArticlePairs site;
        const std::set<int> guests = site.runningGuests();
        stopAfter(site, before);
        site.play(meanwhile);
        site.reopenConsole();
        const ActionPlan plan = site.plan({VerbKind::ColdStart, nodeName(first)});
        QCOMPARE(plan.confirmation.expected, nodeName(first).text());

        const ActionResult result = FaultyConsole(site).runPlan(plan);
        site.play(u"wait 150"_s);
        QVERIFY(site.takeLostWrites().isEmpty());
        QCOMPARE(site.runningGuests(), guests);
        QCOMPARE(result.outcome.kind == OutcomeKind::Done, site.world().cut.empty());
    }
};

BINOME_TEST(TstColdCopies)
#include "tst_coldcopies.moc"
