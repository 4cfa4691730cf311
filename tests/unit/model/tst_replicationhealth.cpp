// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/health.h"
#include "core/model/health/problemverdict.h"
#include "core/model/health/statusfindings.h"
#include "core/parse/drbdlog.h"
#include "tests/testmain.h"
#include "tests/unit/sample.h"

#include <QTest>

using namespace Core;
using namespace Sample;

namespace
{
struct DrbdSideSpec {
    Role role = Role::Primary;
    DiskState disk = DiskState::UpToDate;
    qint64 outOfSync = 0;
};

// The sample cluster with disconnected resources (r1, r2).
ClusterSnapshot withDisconnectedMinor(int minor, const DrbdSideSpec &first,
                                      const DrbdSideSpec &second, ClusterSnapshot s = healthy())
{
    for (const int id : {1, 2}) {
        const DrbdSideSpec &half = id == 1 ? first : second;
        DrbdResource &side = drbd(s, id, minor);
        side.role = half.role;
        side.disk = half.disk;
        side.counters.outOfSync = Bytes{half.outOfSync};
        side.peers[0]
            = {node(3 - id), DrbdConnection::WFConnection, Role::Unknown, DiskState::DUnknown, {}};
    }
    return s;
}

void setKernelLog(ClusterSnapshot &s, int id, const QByteArray &line)
{
    const Expected<DrbdLog> log = parseDrbdLog("now 1772400000 +0000 5000.00\n[  100.0] " + line);
    s.machines[node(id)].drbdLog = observedFact(node(id), "drbd-log", log.value_or(DrbdLog()));
}

QString headline(const ClusterSnapshot &s)
{
    return rendered(healthOf(s).data.headline, QLocale::c());
}

void part(ClusterSnapshot &s, DrbdConnection connection, qint64 oos1, qint64 oos2)
{
    for (const int id : {1, 2}) {
        DrbdResource &side = drbd(s, id, 2);
        side.peers[0].connection = connection;
        side.peers[0].role = Role::Unknown;
        side.peers[0].disk = DiskState::DUnknown;
        side.counters.outOfSync = Bytes{id == 1 ? oos1 : oos2};
    }
}

constexpr qint64 oneMebi = 1024 * 1024;
} // namespace

class TstReplicationHealth : public QObject
{
    Q_OBJECT
private slots:
    void anInterruptedResyncIsOnlyBehind()
    {
        const ClusterSnapshot s
            = withDisconnectedMinor(1, {Role::Primary, DiskState::UpToDate, 288 * oneMebi},
                                    {Role::Secondary, DiskState::Inconsistent, 288 * oneMebi});
        QCOMPARE(healthOf(s).data.state, VerdictState::Warning);
        QCOMPARE(headline(s), QStringLiteral("r1: node2 is 288 MiB behind, not replicating"));
    }

    void aDisconnectAfterAVerifyIsOnlyBehind()
    {
        const ClusterSnapshot s
            = withDisconnectedMinor(1, {Role::Primary, DiskState::UpToDate, 264 * 1024},
                                    {Role::Secondary, DiskState::UpToDate, 264 * 1024});
        QCOMPARE(healthOf(s).data.state, VerdictState::Warning);
        QCOMPARE(headline(s), QStringLiteral("r1: node2 is 264 KiB behind, not replicating"));
    }

    void twoSecondariesThatDifferHaveNoOlderSide()
    {
        const DrbdSideSpec half{Role::Secondary, DiskState::UpToDate, 264 * 1024};
        const ClusterSnapshot s = withDisconnectedMinor(1, half, half);
        QCOMPARE(healthOf(s).data.state, VerdictState::Warning);
        QCOMPARE(headline(s), QStringLiteral("r1: 264 KiB out of sync, not replicating"));
    }

    // The discarded side is demoted before its repair. That does not make it merely behind.
    void aSideThatWasPrimaryAtDisconnectionHasDiverged_data()
    {
        QTest::addColumn<QByteArray>("line");
        for (const char *prefix : {"block drbd1: ", "drbd r1: ", "d-con r1: "}) {
            QTest::newRow(prefix) << QByteArray(prefix)
                    + "peer( Primary -> Unknown ) conn( Connected -> NetworkFailure )";
        }
    }
    void aSideThatWasPrimaryAtDisconnectionHasDiverged()
    {
        QFETCH(const QByteArray, line);
        ClusterSnapshot s
            = withDisconnectedMinor(1, {Role::Primary, DiskState::UpToDate, 12 * oneMebi},
                                    {Role::Secondary, DiskState::UpToDate, 6 * oneMebi});
        setKernelLog(s, 1, line);
        QCOMPARE(healthOf(s).data.state, VerdictState::Bad);
        QCOMPARE(headline(s),
                 QStringLiteral("r1: diverged: 12.0 MiB changed on node1, 6.0 MiB on node2"));
    }

    void generationsProveADivergence()
    {
        ClusterSnapshot s
            = withDisconnectedMinor(1, {Role::Secondary, DiskState::UpToDate, oneMebi},
                                    {Role::Secondary, DiskState::UpToDate, oneMebi});
        for (const int id : {1, 2})
            s.machines[node(id)].drbdGenerations = observedFact(
                node(id), "drbd-generations",
                DrbdGenerations{{{ResourceName(QStringLiteral("r1")), 0, {quint64(id) << 8, 16}}}});
        QCOMPARE(healthOf(s).data.state, VerdictState::Bad);
    }

    void aPrimaryWithIncompleteDataIsBad()
    {
        const ClusterSnapshot s
            = withDisconnectedMinor(1, {Role::Primary, DiskState::UpToDate, 3 * oneMebi},
                                    {Role::Primary, DiskState::Inconsistent, 2 * oneMebi});
        QCOMPARE(healthOf(s).data.state, VerdictState::Bad);
        QVERIFY(headline(s).contains(QStringLiteral("node2 is Primary, but its copy is")));
    }

    void verifyDifferencesAreReportedAtOnce()
    {
        ClusterSnapshot s = healthy();
        SyncProgress run;
        run.kind = SyncKind::Verify;
        run.percent = 40;
        for (const int id : {1, 2}) {
            DrbdResource &side = drbd(s, id, 1);
            side.peers[0].connection = id == 1 ? DrbdConnection::VerifyS : DrbdConnection::VerifyT;
            side.peers[0].sync = run;
        }
        QCOMPARE(healthOf(s).data.state, VerdictState::Ok);
        drbd(s, 1, 1).counters.outOfSync = Bytes{256 * 1024};
        QCOMPARE(healthOf(s).data.state, VerdictState::Warning);
        QCOMPARE(headline(s), QStringLiteral("r1: verifying, 256 KiB out of sync so far"));
    }

    void theHeadlineNamesTheRightNodeOfEachResource_data()
    {
        QTest::addColumn<ClusterSnapshot>("snapshot");
        QTest::addColumn<QString>("headline");
        const DrbdSideSpec newer{Role::Primary, DiskState::UpToDate, oneMebi};
        const auto apart = [&newer](int minor, int faulty, DiskState disk, ClusterSnapshot s) {
            const DrbdSideSpec older{Role::Secondary, disk, oneMebi};
            return withDisconnectedMinor(minor, faulty == 1 ? older : newer,
                                         faulty == 1 ? newer : older, std::move(s));
        };
        for (const auto &[disk, text] :
             {std::pair(DiskState::Diskless, "node%1 has lost its disk (Diskless)"),
              std::pair(DiskState::Inconsistent, "node%1 is 1.0 MiB behind, not replicating")}) {
            for (const int first : {1, 2}) {
                for (const int second : {1, 2}) {
                    const QString fault = QString::fromUtf8(text);
                    const QString rest = first == second
                        ? QStringLiteral(" (also affected: r2)")
                        : QStringLiteral(" · r2: %1").arg(fault.arg(second));
                    QTest::addRow("%s on %d and %d", qPrintable(word(disk)), first, second)
                        << apart(2, second, disk, apart(1, first, disk, healthy()))
                        << QStringLiteral("r1: %1%2").arg(fault.arg(first), rest);
                }
            }
        }
    }

    void theHeadlineNamesTheRightNodeOfEachResource()
    {
        QFETCH(const ClusterSnapshot, snapshot);
        QTEST(headline(snapshot), "headline");
    }

    void aVerdictOnManyProblemsSaysNothingOfOneThatIsTrueOfAnother()
    {
        const auto problem = [](const char *name, const char *where) {
            return Problem{
                .kind = ProblemKind::DiskLost,
                .subject = QString::fromUtf8(name),
                .title = message("%1 on %2", {QString::fromUtf8(name), QString::fromUtf8(where)}),
                .consequence = message("see %1", {QString::fromUtf8(where)})};
        };
        const Verdict mixed = dataVerdict(
            {problem("a", "x"), problem("b", "y"), problem("c", "x"), problem("d", "z")}, {});
        QCOMPARE(logText(mixed.headline),
                 QStringLiteral("a on x (also affected: c) · b on y · other problems: d"));
        QCOMPARE(logText(mixed.reason), QStringLiteral("a: see x; b: see y; c: see x"));
        const Verdict alike = dataVerdict({problem("a", "x"), problem("c", "x")}, {});
        QCOMPARE(logText(alike.reason), QStringLiteral("see x"));
    }

    void eachDivergedResourceIsReported()
    {
        const DrbdSideSpec half{Role::Primary, DiskState::UpToDate, oneMebi};
        const ClusterSnapshot apart
            = withDisconnectedMinor(2, half, half, withDisconnectedMinor(1, half, half));
        const Health health = healthOf(apart);
        QVERIFY(rendered(health.data.headline).endsWith(u"(also affected: r2)"));
        QStringList reported;
        for (const Finding &finding : statusFindingsOf(apart)) {
            if (finding.id == QStringLiteral("health.data"))
                reported << rendered(finding.text).left(12);
        }
        QCOMPARE(reported,
                 QStringList({QStringLiteral("r1: diverged"), QStringLiteral("r2: diverged")}));
    }

    void resyncNamesTheSideBehind()
    {
        ClusterSnapshot s = healthy();
        const SyncProgress progress{SyncKind::Resync,          85.2,
                                    Bytes{13'314'398'618},     Bytes{90'000'000'000},
                                    std::chrono::seconds(300), Bytes{44'000'000}};
        drbd(s, 1, 1).peers[0] = {node(2), DrbdConnection::SyncSource, Role::Primary,
                                  DiskState::Inconsistent, progress};
        drbd(s, 2, 1).peers[0]
            = {node(1), DrbdConnection::SyncTarget, Role::Primary, DiskState::UpToDate, progress};
        drbd(s, 2, 1).disk = DiskState::Inconsistent;
        const Verdict verdict = healthOf(s).data;
        QCOMPARE(verdict.state, VerdictState::Warning);
        QCOMPARE(rendered(verdict.headline, QLocale::c()),
                 QStringLiteral("r1: node2 is 12.4 GiB behind"));
        const ReplicationView view = replicationOf(s).first();
        QCOMPARE(view.source, std::optional(node(1)));
        QCOMPARE(view.target, std::optional(node(2)));
    }

    void writesOnBothSidesAreADivergence()
    {
        ClusterSnapshot s = healthy();
        part(s, DrbdConnection::StandAlone, 1024 * 1024, 2048);
        const Verdict verdict = healthOf(s).data;
        QCOMPARE(verdict.state, VerdictState::Bad);
        QCOMPARE(rendered(verdict.headline, QLocale::c()),
                 QStringLiteral("r2: diverged: 1.0 MiB changed on node1, 2.0 KiB on node2"));
    }

    void disconnectedDualPrimaryIsBadWithoutWrites()
    {
        ClusterSnapshot s = healthy();
        part(s, DrbdConnection::WFConnection, 0, 4096);
        const Verdict verdict = healthOf(s).data;
        QCOMPARE(verdict.state, VerdictState::Bad);
        QVERIFY(!rendered(verdict.headline).contains(QStringLiteral("behind")));
    }

    void provenSplitBrainStaysBadWithAnUnreachablePeer()
    {
        ClusterSnapshot s = healthy();
        part(s, DrbdConnection::StandAlone, 4096, 8192);
        DrbdLogEntry line;
        line.kind = DrbdLogKind::SplitBrain;
        line.minor = 2;
        s.machines[node(1)].drbdLog = observedFact(node(1), "drbd-log", DrbdLog{{line}});
        silence(s, 2);
        const Verdict verdict = healthOf(s).data;
        QCOMPARE(verdict.state, VerdictState::Bad);
        QCOMPARE(
            rendered(verdict.headline, QLocale::c()),
            QStringLiteral("r2: split brain: 4.0 KiB changed on node1, and node2 is unreachable"));
    }

    void standAloneWithAnUnreachablePeerIsAWarning()
    {
        ClusterSnapshot s = healthy();
        part(s, DrbdConnection::StandAlone, 0, 8192);
        silence(s, 2);
        const Verdict verdict = healthOf(s).data;
        QCOMPARE(verdict.state, VerdictState::Warning);
        QCOMPARE(rendered(verdict.headline, QLocale::c()),
                 QStringLiteral("r2: not replicating, node2 is unreachable"));
    }

    void aReachableNodeWhoseDrbdCannotBeReadIsNotUnreachable_data()
    {
        QTest::addColumn<ClusterSnapshot>("snapshot");
        QTest::addColumn<QString>("headline");
        const auto row = [](const char *headline, ClusterSnapshot s) {
            s.machines[node(2)].drbd.error
                = Error{ErrorKind::CommandFailed, message("Permission denied"), {}};
            QTest::newRow(headline) << s << QString::fromUtf8(headline);
        };
        ClusterSnapshot s = healthy();
        row("r1: node1 reports Connected, the DRBD state on node2 is unknown (also affected: r2)",
            s);
        part(s, DrbdConnection::StandAlone, 0, 0);
        row("r2: not replicating, the DRBD state on node2 is unknown", s);
        ClusterSnapshot waiting = s;
        drbd(waiting, 1, 2).disk = DiskState::Consistent;
        drbd(waiting, 1, 2).role = Role::Secondary;
        row("r2: node2 has the only current copy, and its DRBD state is unknown", waiting);
        part(s, DrbdConnection::StandAlone, 4096, 8192);
        DrbdLogEntry line;
        line.kind = DrbdLogKind::SplitBrain;
        line.minor = 2;
        s.machines[node(1)].drbdLog = observedFact(node(1), "drbd-log", DrbdLog{{line}});
        row("r2: split brain: 4.0 KiB changed on node1, and the DRBD state on node2 is unknown", s);
        s = healthy();
        silence(s, 1);
        row("r1: the DRBD state on node2 is unknown (also affected: r2)", s);
    }

    void aReachableNodeWhoseDrbdCannotBeReadIsNotUnreachable()
    {
        QFETCH(const ClusterSnapshot, snapshot);
        const Verdict verdict = healthOf(snapshot).data;
        QTEST(rendered(verdict.headline, QLocale::c()), "headline");
        QVERIFY(rendered(verdict.reason)
                    .startsWith(u"DRBD cannot be read on node2: Permission denied"));
    }

    void aPeerThatHasStoppedTheResourceIsNotUnreachable()
    {
        ClusterSnapshot s = healthy();
        s.machines[node(2)].drbd.value->resources.removeLast();
        QCOMPARE(rendered(healthOf(s).data.headline),
                 QStringLiteral("r2: node1 reports Connected, but DRBD is stopped on node2"));
    }

    void verifyDifferencesAreNotCountedAsWrites()
    {
        ClusterSnapshot s = healthy();
        part(s, DrbdConnection::WFConnection, 4096, 4096);
        silence(s, 2);
        QCOMPARE(rendered(healthOf(s).data.headline, QLocale::c()),
                 QStringLiteral("r2: not replicating, node2 is unreachable"));
    }

    void anUnfinishedResyncIsBehindFromEitherSide_data()
    {
        QTest::addColumn<int>("silent");
        QTest::newRow("the source answers") << 2;
        QTest::newRow("the target answers") << 1;
    }

    // The link failed during a resync, so the reachable side's out-of-sync count is not new writes.
    void anUnfinishedResyncIsBehindFromEitherSide()
    {
        QFETCH(const int, silent);
        ClusterSnapshot s = healthy();
        part(s, DrbdConnection::WFConnection, 8192, 8192);
        drbd(s, 2, 2).disk = DiskState::Inconsistent;
        drbd(s, 1, 2).peers.first().disk = DiskState::Inconsistent;
        silence(s, silent);
        QCOMPARE(rendered(healthOf(s).data.headline, QLocale::c()),
                 QStringLiteral("r2: node2 is 8.0 KiB behind, not replicating"));
    }

    void disconnectedSecondaryIsBehind()
    {
        ClusterSnapshot s = healthy();
        part(s, DrbdConnection::WFConnection, 4096, 0);
        drbd(s, 2, 2).role = Role::Secondary;
        const Verdict verdict = healthOf(s).data;
        QCOMPARE(verdict.state, VerdictState::Warning);
        QVERIFY(rendered(verdict.headline).contains(QStringLiteral("node2 is 4.0 KiB behind")));
    }

    void standAloneBesideUpToDateIsNeverGreen_data()
    {
        QTest::addColumn<int>("connection");
        QTest::newRow("StandAlone") << int(DrbdConnection::StandAlone);
        QTest::newRow("WFConnection") << int(DrbdConnection::WFConnection);
        QTest::newRow("WFReportParams") << int(DrbdConnection::WFReportParams);
        QTest::newRow("a word of no release") << int(DrbdConnection::Unknown);
    }

    void standAloneBesideUpToDateIsNeverGreen()
    {
        QFETCH(int, connection);
        ClusterSnapshot s = healthy();
        part(s, DrbdConnection(connection), 0, 0);
        QVERIFY(healthOf(s).data.state != VerdictState::Ok);
    }

    void disklessIsBad()
    {
        ClusterSnapshot s = healthy();
        drbd(s, 1, 1).disk = DiskState::Diskless;
        QCOMPARE(healthOf(s).data.state, VerdictState::Bad);
    }

    void sidesThatDisagreeAreReported()
    {
        ClusterSnapshot s = healthy();
        drbd(s, 1, 1).peers[0].connection = DrbdConnection::WFConnection;
        const Verdict verdict = healthOf(s).data;
        QCOMPARE(verdict.state, VerdictState::Warning);
        QVERIFY(rendered(verdict.headline).contains(QStringLiteral("conflicting states")));
    }

    void replicationSeenFromOneSideIsUnknown()
    {
        ClusterSnapshot s = healthy();
        // DRBD still reports Connected for 3 to 11 s after the link fails.
        silence(s, 2);
        QCOMPARE(healthOf(s).data.state, VerdictState::Unknown);
    }
};

BINOME_TEST(TstReplicationHealth)
#include "tst_replicationhealth.moc"
