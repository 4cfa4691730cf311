// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/safety/copyguard.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/health.h"
#include "tests/faults/articlepairs.h"
#include "tests/faults/faultyconsole.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Faults;
using namespace Qt::StringLiterals;

// The ways out for a guest whose current copy is on a node that is away.
class TstAwaitedCopies : public QObject
{
    Q_OBJECT
private slots:
    void aSurvivorWithoutUsableCopyAsksOnlyForItsPeer_data()
    {
        QTest::addColumn<QString>("onIoError");
        QTest::addColumn<bool>("isNewConsole");
        for (const char *policy : {"pass_on", "detach"}) {
            QTest::addRow("%s, watched", policy) << QString::fromLatin1(policy) << false;
            QTest::addRow("%s, new console", policy) << QString::fromLatin1(policy) << true;
        }
    }

    void aSurvivorWithoutUsableCopyAsksOnlyForItsPeer()
    {
        QFETCH(const QString, onIoError);
        QFETCH(const bool, isNewConsole);
        ArticlePairs site;
        site.play(
            u"drbd-running node2 r1 on-io-error %1; disk-fail node2 r1; wait 60"_s.arg(onIoError));
        site.snapshot();
        site.play(u"power-cut node1; wait 200"_s);
        if (isNewConsole)
            site.reopenConsole();
        const Problems problems = healthOf(*site.snapshot()).problems;
        const Problem *down = firstWith(problems, &Problem::guest, 100);
        QVERIFY(down);
        const QString advice = logText(down->nextStep);
        QVERIFY2(advice.startsWith(u"Bring node1 back") && !advice.contains(u"older copy"),
                 qPrintable(advice));

        const ActionPlan plan = site.plan({VerbKind::PowerOn, nodeName(1)});
        QVERIFY2(!losesWrites(plan), qPrintable(plan.confirmation.expected));
        FaultyConsole(site).runPlan(plan);
        site.play(u"wait 200"_s);
        QVERIFY(site.takeLostWrites().isEmpty());
    }

    void theAdvisedCommandStartsTheGuestOnTheSurvivor()
    {
        ArticlePairs site;
        site.play(u"cut drbd; wait 150; service-disable 100; wait 100"_s);
        site.snapshot();
        site.play(u"power-cut node1; wait 200"_s);
        const ActionPlan plan = site.plan({.kind = VerbKind::EnableService, .vmid = 100});
        QVERIFY(!plan.blocked());
        QCOMPARE(plan.confirmation.expected, u"lose writes of 100 on node1"_s);
        const ActionResult result = FaultyConsole(site).runPlan(plan);
        QVERIFY2(result.outcome.kind == OutcomeKind::Done, qPrintable(result.text()));
        QVERIFY(site.runningGuests().contains(100));
    }
};

BINOME_TEST(TstAwaitedCopies)
#include "tst_awaitedcopies.moc"
