// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/testmain.h"
#include "tests/unit/collect/fencepathbench.h"

#include <QTest>

using namespace Core;
using namespace Testing::FencePaths;
using namespace std::chrono_literals;

class TstFencePathLogins : public QObject
{
    Q_OBJECT
private slots:
    // The nodes fence each other with this account, and a BMC may lock it.
    void aRefusedPasswordIsNotRetriedEarly()
    {
        Bench bench;
        bench.setIpmitoolOutput("");
        bench.write("trouble", "> RAKP 2 HMAC is invalid\n");
        bench.watch.loadClusterConf(conf());
        QVERIFY(bench.waitForResults(2, 60s));
        QVERIFY(!bench.answers[0].power);
        QCOMPARE(bench.answers[0].power.error().kind, ErrorKind::AuthRefused);
        QVERIFY(!bench.waitForResults(3, 240s));
    }

    void aMistypedPasswordIsRarelyRetriedUntilItIsEnteredAgain()
    {
        Bench bench;
        bench.setIpmitoolOutput("");
        bench.write("trouble", "> RAKP 2 HMAC is invalid\n");
        const NodeName peer(QStringLiteral("node1"));
        const NodeName node(QStringLiteral("node2"));
        bench.watch.setBmcLogin(node, login(), {peer});
        QVERIFY(bench.waitForResults(1, 60s));
        bench.watch.pollSoon(node);
        QVERIFY(!bench.waitForResults(2, 29min));
        QVERIFY(bench.waitForResults(2, 2min));
        QVERIFY(!bench.waitForResults(3, 1h));
        bench.watch.setBmcLogin(node, login(), {peer});
        QVERIFY(bench.waitForResults(3, 60s));
    }

    void aPasswordThatWorkedBeforeIsRetriedOnce()
    {
        Bench bench;
        bench.watch.loadClusterConf(conf());
        QVERIFY(bench.waitForResults(2, 60s));
        bench.setIpmitoolOutput("");
        bench.write("trouble", "> RAKP 2 HMAC is invalid\n");
        bench.watch.pollAll();
        QVERIFY(bench.waitForResults(4, 60s));
        QCOMPARE(bench.readStubFile("words").count('\n'), 2 + 4);
        QCOMPARE(bench.answers[3].power.error().kind, ErrorKind::AuthRefused);
        QVERIFY(!bench.waitForResults(5, 240s));
    }
};

BINOME_TEST(TstFencePathLogins)
#include "tst_fencepathlogins.moc"
