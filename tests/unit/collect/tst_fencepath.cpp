// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/bmcwatch.h"
#include "core/collect/fencepathwatch.h"
#include "core/collect/poweranswer.h"
#include "core/model/health/statusfindings.h"
#include "core/model/health/verdicts.h"
#include "tests/fakecluster/faketransport.h"
#include "tests/testmain.h"
#include "tests/unit/collect/fencepathbench.h"
#include "tests/unit/sample.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Testing::FencePaths;
using namespace std::chrono_literals;

namespace
{
Expected<PowerState> refusedLoginResult()
{
    CommandOutput output;
    output.exitCode = 1;
    output.err = "> RAKP 2 HMAC is invalid";
    return parseIpmitoolPower(output, login());
}

QList<Finding> fencePathResults(const ClusterSnapshot &snapshot)
{
    QList<Finding> results = statusFindingsOf(snapshot);
    results.removeIf([](const Finding &result) { return result.id != u"fence.path"; });
    return results;
}
} // namespace

class TstFencePath : public QObject
{
    Q_OBJECT
private slots:
    // The stub behaves like ipmitool 1.8.18 with a BMC that supports only cipher suite 17.
    void cipherSuite17IsTriedUnlessClusterConfIsLoaded()
    {
        Bench bench;
        bench.write("ipmitool",
                    "#!/bin/sh\necho \"$*\" >>" + bench.folder.path().toUtf8()
                        + "/words\ncat >/dev/null\ncase \"$*\" in *'-C 17'*) "
                          "echo 'Chassis Power is on'; exit;; esac\n"
                          "echo 'Error in open session response message : no matching cipher "
                          "suite' >&2; exit 1\n");
        const NodeName first(QStringLiteral("node1"));
        const NodeName second(QStringLiteral("node2"));
        bench.watch.setBmcLogin(second, login(), {first});
        QVERIFY(bench.waitForResults(1, 60s));
        QVERIFY(bench.answers.first().power == PowerState::On);
        const auto off = bench.watch.bmc({second, first})->setPower(PowerState::Off);
        QTRY_VERIFY(off.isFinished());
        QVERIFY(off.result().has_value());
        QCOMPARE(bench.readStubFile("words").count("power off"), 1);
        QVERIFY(!bench.readStubFile("words").contains(secret));

        bench.watch.loadClusterConf(conf());
        QVERIFY(bench.waitForResults(3, 60s));
        QVERIFY(!bench.answers.at(1).power && !bench.answers.at(2).power);
    }

    void postponingDelaysUntriedPathsByAMinute()
    {
        Bench bench;
        bench.watch.loadClusterConf(conf());
        bench.watch.pollAll();
        QVERIFY(QTest::qWaitFor([&bench] {
            bench.watch.tick(); // the shells take a moment to open
            return bench.watch.isQueryInProgress();
        }));
        bench.watch.postponeUntestedPaths();
        QVERIFY(!bench.waitForResults(1, 59s));
        QVERIFY(bench.waitForResults(2, 5s));
    }

    void aBmcThatNeverRespondedGetsLikelyCauses()
    {
        Bench bench;
        const NodeName first(QStringLiteral("node1"));
        const auto lastText = [&bench] { return logText(bench.answers.last().power.error().what); };
        bench.setIpmitoolOutput({});
        bench.watch.setBmcLogin(NodeName(QStringLiteral("node2")), login(), {first});
        QVERIFY(bench.waitForResults(1, 60s) && !bench.answers.last().power);
        QVERIFY(lastText().contains(u"IPMI over LAN may be disabled"));
        bench.setIpmitoolOutput("Chassis Power is on\n");
        QVERIFY(bench.waitForResults(2, 90s));
        bench.setIpmitoolOutput({});
        QVERIFY(bench.waitForResults(3, 400s) && !bench.answers.last().power);
        QVERIFY(lastText().endsWith(u"is not responding."));
    }

    // ipmitool 1.8.12 reads 15 bytes of a password file, up to the first blank. The stub does the
    // same.
    void aPasswordIsNotTruncated_data()
    {
        QTest::addColumn<QByteArray>("password");
        QTest::newRow("short") << QByteArray("0123456789abcde");
        QTest::newRow("long") << QByteArray("0123456789abcdefghij");
        QTest::newRow("blank") << QByteArray(" two 'words' $x\\");
    }
    void aPasswordIsNotTruncated()
    {
        QFETCH(const QByteArray, password);
        QTemporaryDir folder;
        QFile program(folder.filePath(QStringLiteral("ipmitool")));
        QVERIFY(program.open(QIODevice::WriteOnly));
        program.write("#!/bin/sh\np=$IPMITOOL_PASSWORD\nfor f; do [ \"$o\" = -f ] && "
                      "p=$(head -c 15 \"$f\") && p=${p%%[ \t]*}; o=$f; done\nprintf '%s' \"$p\"\n");
        program.close();
        QVERIFY(program.setPermissions(QFile::ReadOwner | QFile::ExeOwner));
        FakeTransport node;
        node.setPath(folder.path());
        node.open();
        QVERIFY(QTest::qWaitFor([&] { return node.state() == TransportState::Ready; }));
        const auto answer
            = node.run(ipmitoolCommandOn({&node, false}, login(password), ipmitoolStatus));
        QVERIFY(QTest::qWaitFor([&] { return answer.isFinished(); }));
        QVERIFY(answer.result());
        QCOMPARE(answer.result()->out, password);
        QVERIFY(!ipmitoolLine(login(password), ipmitoolStatus).contains(password));
    }

    void theCipherSuiteComesFromClusterConf()
    {
        const auto lineOf = [](const QByteArray &conf) {
            return ipmitoolLine(fenceLogins(conf).begin()->second, ipmitoolStatus);
        };
        QByteArray text = conf();
        QVERIFY(!lineOf(text).contains(" -C "));
        text.replace("lanplus=\"1\"", "lanplus=\"1\" cipher=\"17\"");
        QVERIFY(lineOf(text).contains(" -C 17 "));
        text.replace("lanplus=\"1\"", ""); // IPMI 1.5 has no cipher suites
        QVERIFY(!lineOf(text).contains(" -C "));
    }

    // The agent of fence-agents 4.0 defaults to suite 0. The older agent is a binary.
    void thePathIsProbedLikeTheFenceAgent_data()
    {
        QTest::addColumn<QByteArray>("agent");
        QTest::addColumn<bool>("suiteZero");
        QTest::newRow("script") << QByteArray("#!/usr/bin/python -tt\nimport sys\n") << true;
        QTest::newRow("binary") << QByteArray("\x7f"
                                              "ELF\0\1\n",
                                              7)
                                << false;
        QTest::newRow("none") << QByteArray() << false;
    }
    void thePathIsProbedLikeTheFenceAgent()
    {
        QFETCH(const QByteArray, agent);
        QFETCH(const bool, suiteZero);
        Bench bench;
        if (!agent.isEmpty())
            bench.write("fence_ipmilan", agent);
        bench.watch.loadClusterConf(conf());
        QVERIFY(bench.waitForResults(1, 60s));
        QCOMPARE(bench.readStubFile("words").contains(" -C 0 "), suiteZero);
        QVERIFY(bench.answers.first().power);
    }

    void aPowerCommandGoesThroughThePeer()
    {
        Bench bench;
        bench.watch.loadClusterConf(conf("two"));
        const NodeName first(QStringLiteral("node1"));
        const NodeName second(QStringLiteral("node2"));
        QVERIFY(!bench.watch.bmc({first, first})); // no machine probes its own BMC
        Bmc *const bmc = bench.watch.bmc({second, first});
        QVERIFY(bmc);
        QVERIFY(QTest::qWaitFor([&] { return bench.first.state() == TransportState::Ready; }));
        const auto power = bmc->power();
        QVERIFY(QTest::qWaitFor([&] { return power.isFinished(); }));
        QCOMPARE(power.result().value(), PowerState::On);
        bench.first.close();
        const auto lost = bmc->order(BmcOperation::Identify);
        QVERIFY(lost.isFinished());
        QCOMPARE(lost.result().error().kind, ErrorKind::Unreachable);
    }

    void eachNodeProbesThePeerBmc()
    {
        Bench bench;
        bench.watch.loadClusterConf(conf("two"));
        QVERIFY(!bench.waitForResults(1, 14s)); // the first snapshot has priority
        QCOMPARE(bench.first.started + bench.second.started, 2); // but the channels are open
        QVERIFY(bench.waitForResults(2, 60s));
        QVERIFY(bench.answers[0].queryingNode != bench.answers[1].queryingNode); // in any order
        for (const Answer &answer : bench.answers) {
            QVERIFY(answer.queryingNode != answer.node);
            QCOMPARE(answer.power.value(), PowerState::On);
        }
        QVERIFY(!bench.readStubFile("words").contains("two"));
        QList<QByteArray> inputs = bench.readStubFile("input").trimmed().split('\n');
        std::sort(inputs.begin(), inputs.end());
        QCOMPARE(inputs, (QList<QByteArray>{"one", "two"}));
    }

    void pollAllProbesEveryPathImmediately()
    {
        Bench bench;
        QVERIFY(bench.watch.wereAllPathsTested()); // no paths yet
        bench.watch.loadClusterConf(conf());
        QVERIFY(QTest::qWaitFor([&] {
            return bench.first.state() == TransportState::Ready
                && bench.second.state() == TransportState::Ready;
        }));
        QVERIFY(!bench.watch.wereAllPathsTested());
        bench.watch.pollAll();
        QVERIFY(bench.waitForResults(2, 5s));
        QVERIFY(bench.watch.wereAllPathsTested());
    }

    void anUntestablePathIsNotAwaited()
    {
        Bench bench;
        bench.watch.loadClusterConf(conf());
        bench.first.close();
        bench.second.close();
        QVERIFY(bench.watch.wereAllPathsTested());
        bench.second.open();
        QVERIFY(QTest::qWaitFor([&] { return bench.second.state() == TransportState::Ready; }));
        QVERIFY(!bench.watch.wereAllPathsTested());
        bench.watch.pause(true);
        QVERIFY(bench.watch.wereAllPathsTested());
    }

    void pathsAreProbedEveryFiveMinutesOrSoonerOnFailure()
    {
        Bench bench;
        bench.watch.loadClusterConf(conf());
        QVERIFY(bench.waitForResults(2, 60s));
        QVERIFY(!bench.waitForResults(3, 240s));
        bench.setIpmitoolOutput("nothing of use\n");
        QVERIFY(bench.waitForResults(4, 120s));
        QVERIFY(!bench.answers[2].power && !bench.answers[3].power);
        QVERIFY(bench.waitForResults(6, 90s));
    }

    void laterProbesReuseTheOpenChannel()
    {
        Bench bench;
        bench.watch.loadClusterConf(conf("two"));
        QVERIFY(bench.waitForResults(6, 1000s));
        QCOMPARE(bench.first.started + bench.second.started, 2);
        for (const Answer &answer : bench.answers)
            QCOMPARE(answer.power.value(), PowerState::On);
        bench.second.drop();
        bench.second.open();
        QVERIFY(bench.waitForResults(8, 400s));
        QCOMPARE(bench.second.started, 2);
    }

    void anUnresponsiveNodeDoesNotBlockThePeerProbe()
    {
        Bench bench;
        bench.watch.loadClusterConf(conf());
        QVERIFY(QTest::qWaitFor([&] { return bench.first.state() == TransportState::Ready; }));
        bench.first.setStalled(true);
        bench.clock.advance(60s);
        bench.watch.tick();
        QVERIFY(bench.watch.isQueryInProgress());
        bench.clock.advance(31s);
        QVERIFY(bench.waitForResults(2, 5s));
        QCOMPARE(bench.answers[0].power.error().kind, ErrorKind::Timeout);
        QCOMPARE(bench.answers[1].power.value(), PowerState::On);
    }

    void aNodeEventTriggersAnEarlyProbe()
    {
        Bench bench;
        bench.watch.loadClusterConf(conf());
        QVERIFY(bench.waitForResults(2, 60s));
        bench.setIpmitoolOutput("Chassis Power is off\n");
        bench.watch.pollSoon(NodeName(QStringLiteral("node2")));
        QVERIFY(!bench.waitForResults(3, 4s));
        QVERIFY(bench.waitForResults(3, 10s));
        QCOMPARE(bench.answers[2].node.text(), QStringLiteral("node2"));
        QCOMPARE(bench.answers[2].power.value(), PowerState::Off);
        QVERIFY(!bench.waitForResults(4, 120s));
    }

    void nothingIsProbedWhilePausedOrUnreachable()
    {
        Bench bench;
        bench.watch.loadClusterConf(conf());
        bench.watch.pause(true);
        QVERIFY(!bench.waitForResults(1, 400s));
        bench.watch.pause(false);
        bench.second.drop();
        QVERIFY(bench.waitForResults(1, 5s));
        QVERIFY(!bench.waitForResults(2, 100s));
        QCOMPARE(bench.answers[0].queryingNode.text(), QStringLiteral("node1"));
    }

    void losingTheProbingNodeIsNotABmcFailure()
    {
        Bench bench;
        bench.watch.loadClusterConf(conf());
        QVERIFY(QTest::qWaitFor([&] { return bench.first.state() == TransportState::Ready; }));
        bench.first.setStalled(true);
        bench.second.drop();
        bench.clock.advance(60s);
        bench.watch.tick();
        QVERIFY(QTest::qWaitFor([&] { return bench.first.started > 0; }));
        bench.first.drop();
        QVERIFY(!bench.waitForResults(1, 30s));
    }

    void aResultIsReplayedAsRecorded()
    {
        const NodeName one = Sample::node(1);
        const NodeName two = Sample::node(2);
        ClusterSnapshot s = Sample::healthy();
        s.machines[two].bmc.clear();
        s = applied(s,
                    {powerPatch(powerResult(Observer(one), two, PowerState::On)),
                     powerPatch(powerResult(Observer(Workstation()), two, PowerState::Off)),
                     powerPatch(powerResult(Observer(two), one, refusedLoginResult()))});
        QCOMPARE(s.machines[two].bmc.value(one).value->power, PowerState::On);
        QCOMPARE(s.machines[two].bmc.value(Workstation()).value->power, PowerState::Off);
        QCOMPARE(s.machines[one].bmc.value(two).error->kind, ErrorKind::AuthRefused);
        QCOMPARE(s.machines[one].bmc.value(two).evidence.machine, two);
    }

    void aFailedFencePathIsReported()
    {
        ClusterSnapshot s = Sample::healthy();
        const NodeName one = Sample::node(1);
        const NodeName two = Sample::node(2);
        s.machines[two].bmc[one] = {BmcState{PowerState::On}, {}, {one, {}, 0, 0}};
        QVERIFY(fencePathResults(s).isEmpty());
        s.machines[two].bmc[one].error = refusedLoginResult().error();
        const QList<Finding> findings = fencePathResults(s);
        QCOMPARE(findings.size(), 1);
        QCOMPARE(findings[0].severity, Severity::Error);
        QCOMPARE(rendered(findings[0].text),
                 QStringLiteral("node1 is currently unable to fence node2: The BMC 10.1.0.2:6230 "
                                "rejected the password."));
        s.machines[one].contact.state = ContactState::Lost;
        QVERIFY(fencePathResults(s).isEmpty()); // its last result is stale
    }
};

BINOME_TEST(TstFencePath)
#include "tst_fencepath.moc"
