// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/officeoperator.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Faults;
using namespace Qt::StringLiterals;

class TstFailedDrain : public QObject
{
    Q_OBJECT
private slots:
    void aFailedDrainRestartsTheGuestOnItsOriginalNode_data()
    {
        QTest::addColumn<int>("verb");
        QTest::newRow("maintenance") << int(VerbKind::Maintenance);
        QTest::newRow("empty") << int(VerbKind::EmptyNode);
        QTest::newRow("update") << int(VerbKind::UpdateNodes);
    }
    void aFailedDrainRestartsTheGuestOnItsOriginalNode()
    {
        QFETCH(int, verb);
        OfficeOperator office({200});
        const Office::ManagerStatus &manager = office.cluster.state().shared.manager;
        // Only a stop request ends the state "error", so the repair of node1 is not enough.
        QCOMPARE(office.cluster.play(u"guest-start-fails 200 node1; guest-start-fails 200 node2"_s),
                 QString());
        bool wasInError = false;
        office.cluster.watcherTick = [&] {
            wasInError = wasInError || manager.services.at(200).state == Office::HaState::Error;
            if (wasInError)
                office.cluster.play(u"clear-faults node1"_s);
        };
        const QString result = office.run(office.plan(VerbKind(verb)));
        QVERIFY2(result.contains(u"ct:200 failed to start on node2"), qPrintable(result));
        QVERIFY(wasInError);
        QVERIFY2(office.cluster.state().hostOf(200) == 1, qPrintable(result));
        QVERIFY(manager.maintenanceRequests.empty());
        QVERIFY2(!office.history().contains(u"upgrade"), qPrintable(office.history()));
    }
};

BINOME_TEST(TstFailedDrain)
#include "tst_faileddrain.moc"
