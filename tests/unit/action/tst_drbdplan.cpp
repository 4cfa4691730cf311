// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/splitsample.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Sample;

namespace
{
struct Run {
    const char *name;
    Verb userReq;
    Change change;
    const char *commands;
    const char *of9 = nullptr; // the DRBD 9 command, if it differs
};

void setRelease(ClusterSnapshot &s, const QString &release)
{
    for (const int id : {1, 2})
        s.machines[node(id)].drbd.value->version = release;
}

QList<Run> commandCases()
{
    const auto differing = [](ClusterSnapshot &s) {
        secondarySides(s);
        for (const int id : {1, 2})
            drbd(s, id, 1).counters.outOfSync = Bytes{131'072};
    };
    return {
        {"disconnect", verb(VerbKind::Disconnect), secondarySides, "node1# drbdadm disconnect r1"},
        {"connect", verb(VerbKind::Connect, 2),
         [](ClusterSnapshot &s) {
             secondarySides(s);
             disconnectDrbd(s, 1, waits, alone);
         },
         "node2# drbdadm connect r1"},
        {"pause", verb(VerbKind::PauseSync), [](auto &) {}, "node1# drbdadm pause-sync r1"},
        {"resume", verb(VerbKind::ResumeSync),
         [](ClusterSnapshot &s) { drbd(s, 1, 1).flags = QStringLiteral("r--u--"); },
         "node1# drbdadm resume-sync r1"},
        {"repair", verb(VerbKind::Repair, 2), differing,
         "node2# drbdadm disconnect r1, node2# drbdadm connect r1"},
        {"invalidate", verb(VerbKind::Invalidate, 2), secondarySides,
         "node2# drbdadm invalidate r1", "node2# drbdadm invalidate r1:node1"},
        {"primary", verb(VerbKind::Primary, 2), secondarySides, "node2# drbdadm primary r1"},
        {"secondary", verb(VerbKind::Secondary),
         [](ClusterSnapshot &s) {
             stopGuests(s, 1);
             deactivate(s, 1);
         },
         "node1# drbdadm secondary r1"},
        {"detach", verb(VerbKind::Detach), [](auto &) {}, "node1# drbdadm detach r1"},
        {"attach", verb(VerbKind::Attach),
         [](ClusterSnapshot &s) { setDisks(s, 1, DiskState::Diskless, DiskState::UpToDate); },
         "node1# drbdadm attach r1"},
        {"adjust", verb(VerbKind::Adjust), [](auto &) {},
         "node1# drbdadm --dry-run adjust r1, node1# drbdadm adjust r1"},
    };
}
} // namespace

class TstDrbdPlan : public QObject
{
    Q_OBJECT
private slots:
    void aDisconnectedPairConnects();
    void commandsFollowTheRelease_data();
    void commandsFollowTheRelease();
    void possibleDataLossRequiresTypingTheName_data();
    void possibleDataLossRequiresTypingTheName();
    void requestsRunTheExpectedCommands_data();
    void requestsRunTheExpectedCommands();
    void aCommandThatDoesNothingIsNotConfirmed();
    void aFailedCommandReportsTheDrbdError();
    void aDeviceHeldOpenIsReported();
    void theRolesAreReadAgainBeforeBlocksAreOverwritten();
    void verifyReportsItsResult();
    void drbd9VerifyResultComesFromTheCounter();
    void adjustingRefusesToDisconnectTwoPrimaries();
    void theResyncRateIsPredicted();
    void mixedReleasesGetTheirOwnSyntax();
};

void TstDrbdPlan::aDisconnectedPairConnects()
{
    ClusterSnapshot s = drbdCluster();
    secondarySides(s);
    disconnectDrbd(s, 1, waits, alone);
    DrbdLogEntry line;
    line.kind = DrbdLogKind::Disconnecting;
    line.minor = 1;
    s.machines[node(2)].drbdLog = observedFact(node(2), "drbd-log", DrbdLog{{line}});
    const ActionPlan plan = planDrbd(verb(VerbKind::Connect, 2), s);
    QVERIFY2(!plan.blocked(), dumpPlan(plan).constData());
    QVERIFY(has(plan, Severity::Note, "drbd.apart"));
    QCOMPARE(plan.confirmation.kind, ConfirmationKind::OneClick);
}

void TstDrbdPlan::commandsFollowTheRelease_data()
{
    QTest::addColumn<QString>("release");
    QTest::addColumn<double>("rate"); // bytes per second
    QTest::addColumn<QString>("command");
    const double userReq = 60.0 * 1024 * 1024;
    QTest::newRow("8.3") << "8.3.13" << userReq << "drbdsetup /dev/drbd1 syncer -r 61440K";
    QTest::newRow("8.4") << "8.4.11-1" << userReq
                         << "drbdadm disk-options '--c-plan-ahead=0' '--resync-rate=61440K' r1";
    QTest::newRow("9")
        << "9" << userReq
        << "drbdadm peer-device-options '--c-plan-ahead=0' '--resync-rate=61440K' r1";
    QTest::newRow("9 back") << "9" << 0.0 << "drbdadm adjust r1";
    QTest::newRow("8.3 back") << "8.3.13" << 0.0 << "drbdadm syncer r1";
    QTest::newRow("8.4 back") << "8.4.11-1" << 0.0 << "drbdadm adjust r1";
}

void TstDrbdPlan::commandsFollowTheRelease()
{
    QFETCH(QString, release);
    QFETCH(double, rate);
    QFETCH(QString, command);
    ClusterSnapshot s = drbdCluster();
    setRelease(s, release);
    Verb userReq = verb(VerbKind::SetRate);
    userReq.rate = Rate{rate};
    const ActionPlan plan = planDrbd(userReq, s);
    QVERIFY2(!plan.blocked(), dumpPlan(plan).constData());
    QCOMPARE(previews(plan).count(command), 2);
}

void TstDrbdPlan::possibleDataLossRequiresTypingTheName_data()
{
    QTest::addColumn<Verb>("userReq");
    QTest::addColumn<QString>("typed"); // empty if no typed confirmation is needed
    QTest::newRow("disconnect") << verb(VerbKind::Disconnect) << "r1";
    QTest::newRow("repair") << verb(VerbKind::Repair, 2) << "node2";
    QTest::newRow("invalidate") << verb(VerbKind::Invalidate, 2) << "node2";
    QTest::newRow("detach") << verb(VerbKind::Detach) << "r1";
    for (const auto &[name, kind] :
         {std::pair("pause", VerbKind::PauseSync), std::pair("verify", VerbKind::Verify),
          std::pair("primary", VerbKind::Primary), std::pair("secondary", VerbKind::Secondary),
          std::pair("attach", VerbKind::Attach), std::pair("adjust", VerbKind::Adjust),
          std::pair("rate", VerbKind::SetRate)})
        QTest::newRow(name) << verb(kind) << QString();
}

void TstDrbdPlan::possibleDataLossRequiresTypingTheName()
{
    QFETCH(Verb, userReq);
    QFETCH(QString, typed);
    const ActionPlan plan = planDrbd(userReq, drbdCluster());
    const Confirmation asked = plan.confirmation;
    QCOMPARE(asked.expected, typed);
    QCOMPARE(asked.kind == ConfirmationKind::TypeName, !typed.isEmpty());
    QCOMPARE(asked.reason, !typed.isEmpty());
    QVERIFY(plan.impact().harm == Harm::None); // the impact on users comes first
}

void TstDrbdPlan::requestsRunTheExpectedCommands_data()
{
    QTest::addColumn<int>("row");
    QTest::addColumn<QString>("release");
    const QList<Run> all = commandCases();
    for (int i = 0; i < all.size(); ++i) {
        QTest::newRow(all[i].name) << i << "8.3.13";
        if (all[i].userReq.kind != VerbKind::Repair) // DRBD 9 plans refuse it
            QTest::addRow("%s on DRBD 9", all[i].name) << i << "9";
    }
}

void TstDrbdPlan::requestsRunTheExpectedCommands()
{
    QFETCH(int, row);
    QFETCH(QString, release);
    const Run one = commandCases()[row];
    ClusterSnapshot s = drbdCluster();
    setRelease(s, release);
    one.change(s);
    const ActionPlan plan = planDrbd(one.userReq, s);
    QVERIFY2(!plan.blocked(), dumpPlan(plan).constData());
    FakeShell shell(s);
    const FakeRun run = runPlan(plan, shell);
    QVERIFY2(run.done(), qPrintable(run.error ? logText(run.error->what) : QString()));
    const char *expected = one.of9 && release == QStringLiteral("9") ? one.of9 : one.commands;
    QCOMPARE(shell.sent.join(QStringLiteral(", ")), QString::fromLatin1(expected));
}

void TstDrbdPlan::aCommandThatDoesNothingIsNotConfirmed()
{
    ClusterSnapshot s = drbdCluster();
    secondarySides(s);
    FakeShell shell(s);
    shell.commandsTakeEffect = false;
    const FakeRun run = runPlan(planDrbd(verb(VerbKind::Primary, 2), s), shell);
    QVERIFY(!run.done());
    QCOMPARE(run.error->kind, ErrorKind::Stale);
}

void TstDrbdPlan::aFailedCommandReportsTheDrbdError()
{
    ClusterSnapshot s = drbdCluster();
    secondarySides(s);
    FakeShell shell(s);
    shell.answers[QStringLiteral("drbdadm primary r1")]
        = {17, {}, "1: State change failed: (-2) Need access to UpToDate data\n", {}};
    const FakeRun run = runPlan(planDrbd(verb(VerbKind::Primary, 2), s), shell);
    QCOMPARE(run.error->kind, ErrorKind::CommandFailed);
    QVERIFY(logText(run.error->what).contains(QStringLiteral("Need access to UpToDate data")));
}

void TstDrbdPlan::aDeviceHeldOpenIsReported()
{
    ClusterSnapshot s = drbdCluster();
    stopGuests(s, 1);
    deactivate(s, 1);
    FakeShell shell(s);
    shell.answers[QStringLiteral("drbdadm secondary r1")]
        = {11, {}, "1: State change failed: (-12) Device is held open by someone\n", {}};
    const FakeRun run = runPlan(planDrbd(verb(VerbKind::Secondary), s), shell);
    QVERIFY(logText(run.error->what).contains(QStringLiteral("in use on node1")));
}

void TstDrbdPlan::theRolesAreReadAgainBeforeBlocksAreOverwritten()
{
    ClusterSnapshot s = drbdCluster();
    secondarySides(s);
    for (const int id : {1, 2})
        drbd(s, id, 1).counters.outOfSync = Bytes{131'072};
    const ActionPlan plan = planDrbd(verb(VerbKind::Repair, 2), s);
    FakeShell shell(s);
    // The victim is promoted externally between the two commands.
    shell.beforeEachPoll = [](FakeShell &to) {
        if (to.pollCount == 2)
            to.side(node(2), QStringLiteral("r1")).role = Role::Primary;
    };
    const FakeRun run = runPlan(plan, shell);
    QCOMPARE(run.step, 1);
    QCOMPARE(run.error->kind, ErrorKind::Refused);
    QCOMPARE(shell.sent, QStringList{QStringLiteral("node2# drbdadm disconnect r1")});
    QVERIFY(plan.steps[1].info.pointOfNoReturn);
}

void TstDrbdPlan::verifyReportsItsResult()
{
    const ClusterSnapshot s = drbdCluster();
    const ActionPlan plan = planDrbd(verb(VerbKind::Verify), s);
    QVERIFY2(!plan.blocked(), dumpPlan(plan).constData());
    FakeShell shell(s);
    shell.beforeEachPoll = [](FakeShell &to) {
        DrbdPeer &seen = to.side(node(1), QStringLiteral("r1")).peers.first();
        seen.connection = to.pollCount < 5 ? DrbdConnection::VerifyS : DrbdConnection::Connected;
        if (to.pollCount < 8)
            return;
        DrbdLogEntry began, found, ended;
        began.minor = found.minor = ended.minor = 1;
        began.kind = DrbdLogKind::VerifyBegan;
        began.sector = 0;
        found.kind = DrbdLogKind::OutOfSync;
        found.sector = 4096;
        found.sectors = 256;
        ended.kind = DrbdLogKind::VerifyDone;
        ended.at = QDateTime::fromSecsSinceEpoch(1'772'400'000, Qt::UTC);
        to.snap.machines[node(1)].drbdLog
            = observedFact(node(1), "drbd-log", DrbdLog{{began, found, ended}});
    };
    const FakeRun run = runPlan(plan, shell);
    QVERIFY2(run.done(), qPrintable(run.error ? logText(run.error->what) : QString()));
    QVERIFY(
        logText(shell.progressReports.last().text).contains(QStringLiteral("128 KiB out of sync")));
}

// The step does not wait for the kernel log, which is read only once a minute.
void TstDrbdPlan::drbd9VerifyResultComesFromTheCounter()
{
    ClusterSnapshot s = drbdCluster();
    setRelease(s, QStringLiteral("9"));
    FakeShell shell(s);
    shell.beforeEachPoll = [](FakeShell &to) {
        DrbdResource &own = to.side(node(1), QStringLiteral("r1"));
        const bool runs = to.pollCount < 5;
        own.peers.first().connection = runs ? DrbdConnection::VerifyS : DrbdConnection::Connected;
        own.counters.outOfSync = Bytes{runs ? 4096 : 131'072};
    };
    const ActionPlan plan = planDrbd(verb(VerbKind::Verify), s);
    QCOMPARE(plan.steps.back().info.preview, QStringLiteral("drbdsetup status r1"));
    const FakeRun run = runPlan(plan, shell);
    QVERIFY2(run.done(), qPrintable(run.error ? logText(run.error->what) : QString()));
    QCOMPARE(logText(shell.progressReports.last().text),
             QStringLiteral("the copies differ by 128 KiB"));
}

void TstDrbdPlan::adjustingRefusesToDisconnectTwoPrimaries()
{
    const ClusterSnapshot s = drbdCluster();
    FakeShell shell(s);
    shell.answers[QStringLiteral("drbdadm --dry-run adjust r1")]
        = {0, "drbdsetup 1 disconnect\ndrbdsetup 1 net ipv4:a:1 ipv4:b:1 C\n", {}, {}};
    const FakeRun run = runPlan(planDrbd(verb(VerbKind::Adjust), s), shell);
    QCOMPARE(run.step, 0);
    QCOMPARE(run.error->kind, ErrorKind::Refused);
    QCOMPARE(shell.sent.size(), 1);
}

void TstDrbdPlan::theResyncRateIsPredicted()
{
    ClusterSnapshot s = drbdCluster();
    SyncProgress sync;
    sync.left = Bytes{600 * 1'048'576};
    sync.total = Bytes{1200 * 1'048'576};
    sync.speed = sync.average = Bytes{10 * 1'048'576};
    peerIn(s, 1, 1).connection = DrbdConnection::SyncSource;
    peerIn(s, 1, 1).sync = sync;
    Verb userReq = verb(VerbKind::SetRate);
    userReq.rate = Rate{60.0 * 1'048'576};
    const ActionPlan plan = planDrbd(userReq, s);
    QVERIFY(has(plan, Severity::Note, "drbd.forecast"));
    QVERIFY(has(plan, Severity::Note, "drbd.hope"));
    for (const Finding &finding : plan.findings) {
        if (finding.id == QStringLiteral("drbd.forecast"))
            QCOMPARE(logText(finding.text),
                     QStringLiteral(
                         "At 60.0 MiB/s, the remaining 600 MiB will take 10 s instead of 60 s"));
    }
}

void TstDrbdPlan::mixedReleasesGetTheirOwnSyntax()
{
    ClusterSnapshot s = drbdCluster();
    s.machines[node(2)].drbd.value->version = QStringLiteral("8.4.11-1");
    Verb userReq = verb(VerbKind::SetRate);
    userReq.rate = Rate{60.0 * 1'048'576};
    QCOMPARE(previews(planDrbd(userReq, s)),
             QStringList({QStringLiteral("drbdsetup /dev/drbd1 syncer -r 61440K"),
                          QStringLiteral("drbdadm disk-options '--c-plan-ahead=0' "
                                         "'--resync-rate=61440K' r1")}));
}

BINOME_TEST(TstDrbdPlan)
#include "tst_drbdplan.moc"
