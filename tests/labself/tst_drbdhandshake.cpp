// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "mechanisms/drbdhandshake.h"
#include "mechanisms/drbdrefusal.h"
#include "mechanisms/syncrun.h"
#include "scenario.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Lab;

namespace
{
void splitAndReconnect(Scenario &s)
{
    s.event("cut drbd");
    s.run(20);
    s.event("heal drbd");
    s.run(5);
}
} // namespace

// Tests the outcome of the DRBD handshake when two sides reconnect.
class TstDrbdHandshake : public QObject
{
    Q_OBJECT
private slots:
    void generationUuidsDecideTheSyncSource_data();
    void generationUuidsDecideTheSyncSource();
    void afterSbPoliciesDecideTheSyncSource_data();
    void afterSbPoliciesDecideTheSyncSource();
    void aMismatchedSharedSecretIsRefused();
    void unrelatedDataIsNotASplitBrain();
    void mismatchedPoliciesAreIncompatible();
    void discardingOnBothSidesIsRefused();
    void injectedDivergenceShowsOnBothSides();
    void theKernelLogsTheHandshake();
};

void TstDrbdHandshake::generationUuidsDecideTheSyncSource_data()
{
    using G = Generations;
    QTest::addColumn<G>("self");
    QTest::addColumn<G>("peer");
    QTest::addColumn<int>("outcome");
    QTest::addColumn<int>("rule");
    const auto row = [](const char *name, const G &self, const G &peer, int outcome, int rule) {
        QTest::newRow(name) << self << peer << outcome << rule;
    };
    row("both new", {4, 0, {}}, {4, 0, {}}, 0, 10);
    row("self new", {4, 0, {}}, {0x10, 0, {}}, -2, 20);
    row("peer new", {0x11, 0, {}}, {4, 0, {}}, 2, 30);
    row("same", {0x11, 0, {}}, {0x10, 0, {}}, 0, 40);
    row("self lacks the peer's last", {0x10, 0, {}}, {0x20, 0x10, {}}, -1, 50);
    row("self is in the peer's past", {0x10, 0, {}}, {0x30, 0x20, {0x10, 0}}, -2, 60);
    row("peer lacks the last", {0x20, 0x11, {}}, {0x10, 0, {}}, 1, 70);
    row("peer is in the past", {0x30, 0x20, {0, 0x10}}, {0x11, 0, {}}, 2, 80);
    row("both went on", {0x21, 0x11, {}}, {0x31, 0x11, {}}, 100, 90);
    row("both went on long ago", {0x20, 0, {0x10, 8}}, {0x30, 0, {0x10, 0}}, -100, 100);
    row("nothing in common", {0x20, 0, {0x10, 8}}, {0x30, 0, {0x40, 0x50}}, -1000, 100);
}

void TstDrbdHandshake::generationUuidsDecideTheSyncSource()
{
    QFETCH(Generations, self);
    QFETCH(Generations, peer);
    DrbdSide a;
    DrbdSide b;
    a.generations = self;
    b.generations = peer;
    const Comparison found = compareGenerations(a, b);
    QTEST(found.outcome, "outcome");
    QTEST(found.rule, "rule");
}

void TstDrbdHandshake::afterSbPoliciesDecideTheSyncSource_data()
{
    QTest::addColumn<QString>("option");
    QTest::addColumn<QString>("policy");
    QTest::addColumn<int>("primaries"); // node 2 loses its role first
    QTest::addColumn<int>("kib1");
    QTest::addColumn<int>("kib2");
    QTest::addColumn<int>("source"); // 0: unresolved
    const auto row = [](const char *name, const char *option, const char *policy, int primaries,
                        int kib1, int kib2, int source) {
        QTest::newRow(name) << QString::fromLatin1(option) << QString::fromLatin1(policy)
                            << primaries << kib1 << kib2 << source;
    };
    row("0 disconnect", "after-sb-0pri", "disconnect", 0, 8, 0, 0);
    row("0 zero changes", "after-sb-0pri", "discard-zero-changes", 0, 0, 8, 2);
    row("0 zero, both wrote", "after-sb-0pri", "discard-zero-changes", 0, 8, 8, 0);
    row("0 least changes", "after-sb-0pri", "discard-least-changes", 0, 400, 8, 1);
    row("0 least, the other", "after-sb-0pri", "discard-least-changes", 0, 8, 400, 2);
    row("1 disconnect", "after-sb-1pri", "disconnect", 1, 8, 8, 0);
    row("1 discard secondary", "after-sb-1pri", "discard-secondary", 1, 0, 400, 1);
    row("1 consensus", "after-sb-1pri", "consensus", 1, 8, 0, 1);
    row("1 no consensus", "after-sb-1pri", "consensus", 1, 0, 8, 0);
    row("1 violently, but primary", "after-sb-1pri", "violently-as0p", 1, 0, 8, 0);
    row("1 give up in use", "after-sb-1pri", "call-pri-lost-after-sb", 1, 0, 8, 2);
    row("2 disconnect", "after-sb-2pri", "disconnect", 2, 8, 0, 0);
    row("2 give up", "after-sb-2pri", "call-pri-lost-after-sb", 2, 8, 0, 1);
}

void TstDrbdHandshake::afterSbPoliciesDecideTheSyncSource()
{
    QFETCH(QString, option);
    QFETCH(QString, policy);
    QFETCH(int, primaries);
    QFETCH(int, kib1);
    QFETCH(int, kib2);
    QFETCH(int, source);
    Scenario s;
    for (const char *guest : {"100", "101"}) {
        s.event(std::string("service-disable ") + guest);
        s.event(std::string("set guest-write-rate ") + guest + ":0");
    }
    s.run(10);
    s.command("node1", "vgchange -an drbd1vg");
    const auto words = QStringLiteral("drbd-option r1 %1 %2").arg(option, policy).toStdString();
    QCOMPARE(s.event(words), QString());
    // Demote both sides first, or applying the options would itself cause a split brain.
    s.event("drbd-secondary node1 r1");
    s.event("drbd-secondary node2 r1");
    s.event("drbd-adjust node1 r1");
    s.event("drbd-adjust node2 r1");
    QVERIFY(s.when([&] { return s.both(Connection::Connected); }, 20) > 0);
    if (primaries > 0)
        s.event("drbd-primary node1 r1");
    if (primaries > 1)
        s.event("drbd-primary node2 r1");
    QCOMPARE(s.event(QStringLiteral("split-brain r1 %1 %2").arg(kib1).arg(kib2).toStdString()),
             QString());
    s.run(10);
    if (source == 0) {
        QVERIFY2(s.both(Connection::StandAlone), qPrintable(s.file("node1", "proc/drbd")));
        return;
    }
    QVERIFY2(s.both(Connection::Connected), qPrintable(s.log()));
    QVERIFY(s.file("node1", "var/log/kern.log")
                .contains(QStringLiteral("Split-Brain detected, %1 primaries, automatically "
                                         "solved. Sync from %2 node")
                              .arg(primaries)
                              .arg(source == 1 ? QStringLiteral("this") : QStringLiteral("peer"))));
}

void TstDrbdHandshake::aMismatchedSharedSecretIsRefused()
{
    Scenario s;
    s.event("drbd-secondary node2 r1");
    QCOMPARE(s.event("drbd-option r1 shared-secret something-else node2"), QString());
    QCOMPARE(s.event("drbd-adjust node2 r1"), QString());
    s.run(5);
    QVERIFY(s.both(Connection::StandAlone));
    const QString log = s.file("node1", "var/log/kern.log");
    QVERIFY2(log.contains(QStringLiteral("block drbd1: Authentication of peer failed")),
             qPrintable(log));
    QVERIFY(!log.contains(QStringLiteral("Split-Brain")));
}

void TstDrbdHandshake::unrelatedDataIsNotASplitBrain()
{
    Scenario s;
    s.event("drbd-secondary node2 r1");
    s.event("drbd-disconnect node2 r1");
    s.event("drbd-unrelated node2 r1");
    s.event("drbd-connect node2 r1");
    s.run(5);
    QVERIFY(s.both(Connection::StandAlone));
    const QString log = s.file("node2", "var/log/kern.log");
    QVERIFY(log.contains(QStringLiteral("uuid_compare()=-1000 by rule 100")));
    QVERIFY(log.contains(QStringLiteral("block drbd1: Unrelated data, aborting!")));
    QVERIFY(!log.contains(QStringLiteral("Split-Brain")));
}

void TstDrbdHandshake::mismatchedPoliciesAreIncompatible()
{
    Scenario s;
    s.event("drbd-secondary node2 r1");
    s.event("drbd-option r1 after-sb-1pri consensus node2");
    s.event("drbd-adjust node2 r1");
    s.run(5);
    QVERIFY(s.both(Connection::StandAlone));
    QVERIFY(s.file("node1", "var/log/kern.log")
                .contains(QStringLiteral("incompatible after-sb-1pri settings")));
}

void TstDrbdHandshake::discardingOnBothSidesIsRefused()
{
    Scenario s;
    s.event("service-disable 100");
    s.event("service-disable 101");
    s.run(10);
    s.command("node1", "vgchange -an drbd1vg");
    splitAndReconnect(s);
    for (const char *node : {"node1", "node2"}) {
        QCOMPARE(s.event(std::string("drbd-secondary ") + node + " r1"), QString());
        QCOMPARE(s.event(std::string("drbd-discard ") + node + " r1"), QString());
    }
    s.run(5);
    QVERIFY(s.both(Connection::StandAlone));
    QVERIFY(s.file("node2", "var/log/kern.log")
                .contains(QStringLiteral("both sides have the 'want_lose' flag set")));
}

void TstDrbdHandshake::injectedDivergenceShowsOnBothSides()
{
    Scenario s;
    QCOMPARE(s.event("split-brain r1 71590684 33818816"), QString());
    s.run(1);
    QVERIFY(s.both(Connection::StandAlone));
    const QString first = s.file("node1", "proc/drbd");
    QVERIFY2(first.contains(QStringLiteral("oos:71590")), qPrintable(first));
    QVERIFY(s.file("node2", "proc/drbd").contains(QStringLiteral("oos:33818816")));
    const QString log = s.file("node1", "var/log/kern.log");
    QVERIFY2(log.contains(QStringLiteral("uuid_compare()=100 by rule 90")), qPrintable(log));
    QVERIFY(log.contains(QStringLiteral("bits:17897671 flags:0")));
    QVERIFY(log.contains(QStringLiteral("bits:8454704 flags:0")));
}

void TstDrbdHandshake::theKernelLogsTheHandshake()
{
    Scenario s;
    s.run(1);
    splitAndReconnect(s);
    const QString log = s.file("node1", "var/log/kern.log");
    constexpr auto lost = "block drbd1: peer( Primary -> Unknown ) "
                          "conn( Connected -> NetworkFailure ) pdsk( UpToDate -> DUnknown ) ";
    qsizetype at = 0;
    for (const char *line :
         {"block drbd1: PingAck did not arrive in time.", lost,
          "block drbd1: conn( NetworkFailure -> Unconnected ) ",
          "block drbd1: conn( Unconnected -> WFConnection ) ",
          "block drbd1: Handshake successful: Agreed network protocol version 96",
          "block drbd1: conn( WFConnection -> WFReportParams ) ",
          "block drbd1: drbd_sync_handshake:", "block drbd1: self ", "block drbd1: peer ",
          "block drbd1: uuid_compare()=100 by rule 90",
          "block drbd1: helper command: /sbin/drbdadm initial-split-brain minor-1",
          "block drbd1: Split-Brain detected but unresolved, dropping connection!",
          "block drbd1: helper command: /sbin/drbdadm split-brain minor-1 exit code 0 (0x0)",
          "block drbd1: conn( Disconnecting -> StandAlone ) "}) {
        const qsizetype found = log.indexOf(QString::fromLatin1(line), at);
        QVERIFY2(found >= 0, qPrintable(QString::fromLatin1(line) + QLatin1Char('\n') + log));
        at = found;
    }
}

BINOME_TEST(TstDrbdHandshake)
#include "tst_drbdhandshake.moc"
