// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/failedoffice.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Faults;
using namespace Qt::StringLiterals;

class TstOfficePools : public QObject
{
    Q_OBJECT
private slots:
    void aMoveThatCannotReplicateIsRefused_data()
    {
        QTest::addColumn<QString>("fault");
        for (const char *event : {"pool-suspend", "pool-full"}) {
            for (const int node : {1, 2})
                QTest::addRow("%s %d", event, node)
                    << u"%1 node%2"_s.arg(QLatin1StringView(event)).arg(node);
        }
    }

    void aMoveThatCannotReplicateIsRefused()
    {
        QFETCH(const QString, fault);
        FailedOffice office(Watched::No,
                            u"on node1 ha-manager remove ct:200; %1; wait 70"_s.arg(fault));
        const QList<Verb> moves{{.kind = VerbKind::Migrate, .vmid = 101},
                                {.kind = VerbKind::Relocate, .vmid = 101},
                                {.kind = VerbKind::Migrate, .vmid = 200},
                                {VerbKind::EmptyNode, nodeName(1)},
                                {VerbKind::Maintenance, nodeName(1)}};
        for (const Verb &move : moves) {
            const ActionPlan plan = office.cluster.plan(move);
            const auto blamesPool = [](const Finding &finding) {
                return finding.severity == Severity::Blocker
                    && logText(finding.text).contains(u"rpool");
            };
            QVERIFY2(std::ranges::any_of(plan.findings, blamesPool),
                     qPrintable(logText(plan.title)));
        }
        office.cluster.play(u"clear-faults node1; clear-faults node2; wait 70"_s);
        for (const Verb &move : moves)
            QVERIFY(!office.cluster.plan(move).blocked());
    }

    void theAdviceLeadsOutOfASuspendedPool()
    {
        FailedOffice office(Watched::No, u"pool-suspend node1; wait 70"_s);
        const QString advice = logText(office.problem(u"pool.unavailable:rpool@node1"_s).nextStep);
        QVERIFY2(advice.contains(u"zpool clear rpool")
                     && advice.contains(u"cut the power of node1"),
                 qPrintable(advice));
        office.cluster.play(u"power-off node1; wait 300"_s);
        QCOMPARE(office.cluster.state().hostOf(101), 2);
    }

    void noFailoverIsAdvisedToAPoolThatCannotTakeIt_data()
    {
        QTest::addColumn<QString>("fault");
        for (const char *event :
             {"pool-suspend node2", "pool-full node2", "power-off node2", "replica-destroy 101",
              "on node1 ha-manager crm-command disarm-ha freeze"})
            QTest::newRow(event) << QString::fromLatin1(event);
    }

    void noFailoverIsAdvisedToAPoolThatCannotTakeIt()
    {
        QFETCH(const QString, fault);
        FailedOffice office(Watched::No, u"%1; pool-suspend node1; wait 70"_s.arg(fault));
        const QString advice = logText(office.problem(u"pool.unavailable:rpool@node1"_s).nextStep);
        QVERIFY2(advice.contains(u"zpool clear rpool") && !advice.contains(u"power"),
                 qPrintable(advice));
    }

    void theAdviceForAFullPoolShowsWhatUsesIt()
    {
        FailedOffice office(Watched::No, u"pool-full node1; wait 70"_s);
        QVERIFY(logText(office.problem(u"pool.full:rpool@node1"_s).nextStep)
                    .contains(u"zfs list -r -o space rpool"));
    }
};

BINOME_TEST(TstOfficePools)
#include "tst_officepools.moc"
