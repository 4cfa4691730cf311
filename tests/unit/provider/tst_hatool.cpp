// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/clusvcadm.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

class TstHaTool : public QObject
{
    Q_OBJECT
private slots:
    // The audit log stores only the command.
    void anOrderIsKnownAgainByItsCommand()
    {
        for (const ServiceOrder order :
             {ServiceOrder::Enable, ServiceOrder::Disable, ServiceOrder::Relocate,
              ServiceOrder::Migrate, ServiceOrder::Restart, ServiceOrder::Freeze,
              ServiceOrder::Thaw}) {
            const Command command
                = clusvcadm().command(order, 100, NodeName(u"node2"_s), std::chrono::seconds(1));
            QCOMPARE(clusvcadm().orderIn(QStringList{command.program} + command.arguments), order);
        }
    }

    void otherCommandsAreNoOrder_data()
    {
        QTest::addColumn<QStringList>("words");
        QTest::newRow("nothing") << QStringList();
        QTest::newRow("of qm") << QStringList{u"qm"_s, u"-e"_s, u"100"_s};
        QTest::newRow("a question") << QStringList{u"clusvcadm"_s, u"-v"_s};
        QTest::newRow("no option") << QStringList{u"clusvcadm"_s};
    }
    void otherCommandsAreNoOrder()
    {
        QFETCH(QStringList, words);
        QVERIFY(!clusvcadm().orderIn(words));
    }
};

BINOME_TEST(TstHaTool)
#include "tst_hatool.moc"
