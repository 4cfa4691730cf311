// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/health.h"
#include "tests/testmain.h"
#include "tests/unit/sample.h"

#include <QTest>

using namespace Core;
using namespace Sample;

namespace
{
const QDateTime cutAt = QDateTime::fromSecsSinceEpoch(1'400'000'000, Qt::UTC); // see silence()

// node1 has lost power. node2 has noticed and is trying to fence it.
ClusterSnapshot withNode1AwaitingFence()
{
    ClusterSnapshot s = healthy();
    silence(s, 1);
    s.machines[node(1)].configuration.value->totemToken = std::chrono::seconds(54);
    s.machines[node(2)].members.value->first().state = MemberState::Dead;
    *s.machines[node(2)].fenceDomain.value = {1, 1, 1, 2, FenceWait::Fencing, {2}};
    return applied(s, QList<Patch>());
}

// Sets the power state that node2 reads from the BMC of node1.
ClusterSnapshot withBmc(const ClusterSnapshot &s, const std::optional<PowerState> &power)
{
    Observed<BmcState> reported;
    if (power)
        reported.value = BmcState{*power};
    else
        reported.error = Error{ErrorKind::Unreachable, message("no answer"), {}};
    return applied(s, Patch{node(1), node(2), {BmcFact{reported}}});
}

QString inEnglish(const Message &text)
{
    return rendered(text, QLocale::c());
}

QString clockOf(const QDateTime &time)
{
    return time.toLocalTime().toString(QStringLiteral("yyyy-MM-dd HH:mm:ss"));
}

void makeStandAlone(ClusterSnapshot &s, int minor)
{
    for (const int id : {1, 2}) {
        drbd(s, id, minor).peers[0]
            = {node(3 - id), DrbdConnection::StandAlone, Role::Unknown, DiskState::DUnknown, {}};
        drbd(s, id, minor).counters.outOfSync = Bytes{4096};
    }
}
} // namespace

class TstIncident : public QObject
{
    Q_OBJECT
private slots:
    void aHealthyClusterHasNoIncident() { QVERIFY(!urgentProblem(healthy(), cutAt)); }

    void aMigrationIsNotAnIncident()
    {
        ClusterSnapshot s = healthy();
        for (const int id : {1, 2}) {
            s.machines[node(id)].ha.value->services[0].state = ServiceState::Migrating;
            s.machines[node(id)].ha.value->services[0].owner = node(2);
        }
        s.machines[node(2)].running.value->ids = {100, 102};
        QVERIFY(!urgentProblem(applied(s, QList<Patch>()), cutAt));
    }

    void aNodeWithoutItsBmcCannotBeFenced()
    {
        const auto one
            = urgentProblem(withBmc(withNode1AwaitingFence(), std::nullopt), cutAt.addSecs(70));
        QVERIFY(one);
        QCOMPARE(one->kind, ProblemKind::FencingFails);
        QCOMPARE(inEnglish(one->summary),
                 QStringLiteral("node2 cannot fence node1: 2 guest(s) down (100, 101) until node1 "
                                "is confirmed off"));
        QCOMPARE(
            inEnglish(one->nextStep),
            QStringLiteral("Make sure that node1 is powered off, then confirm that it is off"));
        QCOMPARE(one->remedy, VerbKind::AckFence);
        QCOMPARE(one->node, node(1));
    }

    void aReachableBmcLetsFencingFinish()
    {
        const ClusterSnapshot s = withBmc(withNode1AwaitingFence(), PowerState::On);
        const auto one = urgentProblem(s, cutAt.addSecs(60));
        QVERIFY(one);
        QCOMPARE(one->kind, ProblemKind::Fencing);
        QCOMPARE(one->remedy, Remedy::None);
        QCOMPARE(inEnglish(one->nextStep),
                 QStringLiteral("Restart on node2 expected at about ")
                     + clockOf(cutAt.addSecs(84)));
        QCOMPARE(urgentProblem(s, cutAt.addSecs(600))->kind,
                 ProblemKind::FencingFails); // fencing has been pending for too long
    }

    void aFailureIsUndetectedBeforeTheTokenTimeout()
    {
        ClusterSnapshot s = healthy();
        silence(s, 1);
        const auto one = urgentProblem(s, cutAt.addSecs(5));
        QVERIFY(one);
        QCOMPARE(one->kind, ProblemKind::NodeSilent);
        QCOMPARE(one->state, VerdictState::Warning);
        QVERIFY(inEnglish(one->nextStep)
                    .startsWith(QStringLiteral("If it has failed, node2 will detect this")));
        // node2 still sees node1, so only the console's link is down.
        QVERIFY(!urgentProblem(s, cutAt.addSecs(600)));
        QVERIFY(inEnglish(urgentProblem(withBmc(s, PowerState::Off), cutAt.addSecs(5))->nextStep)
                    .startsWith(QStringLiteral(
                        "Its BMC reports power off. node2 will detect the failure")));
        const Problem off
            = urgentProblem(withBmc(s, PowerState::Off), cutAt.addSecs(5)).value_or(Problem());
        QVERIFY2(inEnglish(off.summary).contains(QStringLiteral("Down: 100")),
                 qPrintable(inEnglish(off.summary)));
        s.machines[node(1)].contact.state = ContactState::NeedsAnswer;
        QVERIFY(!urgentProblem(s, cutAt.addSecs(5))); // waiting for the user, not for the node
    }

    void theGuestsOfANodeWithoutPowerAreDownBeforeTheTokenTimeout()
    {
        ClusterSnapshot s = healthy();
        silence(s, 1);
        QCOMPARE_NE(urgentProblem(s, cutAt.addSecs(5))->verdict, VerdictKind::Service);
        const auto off = urgentProblem(withBmc(s, PowerState::Off), cutAt.addSecs(5));
        QCOMPARE(off->verdict, VerdictKind::Service);
        QCOMPARE(off->state, VerdictState::Bad);
        QVERIFY(off->outage.down().contains(u"100"));
    }

    void lostQuorumIsReported()
    {
        ClusterSnapshot s = healthy();
        QuorumState &quorum = *s.machines[node(2)].quorum.value;
        quorum.quorate = false;
        quorum.totalVotes = 1;
        QCOMPARE(urgentProblem(s, cutAt)->remedy, Remedy::None);
        silence(s, 1);
        s = applied(s,
                    Patch{node(1), Workstation{}, {BmcFact{{BmcState{PowerState::Off}, {}, {}}}}});
        const auto one = urgentProblem(s, cutAt);
        QCOMPARE(one->kind, ProblemKind::QuorumLost);
        QVERIFY(inEnglish(one->summary)
                    .startsWith(QStringLiteral("node2 has no quorum (1 of 2 votes)")));
        QCOMPARE(one->remedy, VerbKind::LowerVotes);
        QCOMPARE(one->node, node(2));
    }

    void copiesDivergeOnlyWhenBothSidesReportTheDisconnection()
    {
        ClusterSnapshot s = healthy();
        const auto connected = drbd(s, 2, 1).peers[0];
        makeStandAlone(s, 1);
        QCOMPARE(urgentProblem(s, cutAt).value_or(Problem()).kind, ProblemKind::Diverging);

        drbd(s, 2, 1).peers[0] = connected; // the last output of a node that has just died
        QVERIFY(!urgentProblem(s, cutAt));
    }

    void aSplitBrainNamesEveryResource()
    {
        ClusterSnapshot s = healthy();
        makeStandAlone(s, 1);
        makeStandAlone(s, 2);
        QCOMPARE(urgentProblem(s, cutAt)->kind, ProblemKind::Diverging); // no proof of a split yet
        DrbdLog log;
        for (const int minor : {1, 2}) {
            DrbdLogEntry line;
            line.kind = DrbdLogKind::SplitBrain;
            line.minor = minor;
            log.entries << line;
        }
        s.machines[node(1)].drbdLog = observedFact(node(1), "drbd-log", log);
        const auto one = urgentProblem(s, cutAt);
        QCOMPARE(one->kind, ProblemKind::SplitBrain);
        QVERIFY(inEnglish(one->summary).startsWith(QStringLiteral("Split brain on r1, r2:")));
        QCOMPARE(one->remedy, Remedy::RepairSplitBrain);
        QCOMPARE(one->resource, ResourceName(QStringLiteral("r1")));

        for (const int id : {1, 2}) {
            drbd(s, id, 2).name = one->resource;
            drbd(s, id, 2).volume = 1;
        }
        QVERIFY(inEnglish(urgentProblem(s, cutAt)->summary).startsWith(u"Split brain on r1:"));
    }

    void aRequestedPowerOffIsNotAFailure()
    {
        ClusterSnapshot s = healthy();
        s.machines[node(2)].members.value->first().state = MemberState::NotInCluster;
        silence(s, 1);
        s.machines[node(1)].order = PowerRequest{true, cutAt, true};
        s.machines[node(1)].bmc[Observer(Workstation())].value = BmcState{PowerState::Off};
        const auto one = urgentProblem(s, cutAt.addSecs(600));
        QVERIFY(one);
        QCOMPARE(one->kind, ProblemKind::SwitchedOff);
        QCOMPARE(one->state, VerdictState::Warning);
        QCOMPARE(one->remedy, VerbKind::PowerOn);
        s.machines[node(1)].order = PowerRequest{false, cutAt, false}; // powered on again
        s.machines[node(1)].bmc[Observer(Workstation())].value = BmcState{PowerState::On};
        QVERIFY(!urgentProblem(s, cutAt.addSecs(60)));
    }

    // A fence and a clean leave end in the same state.
    void guestsStartingElsewhereDoNotProveAFence()
    {
        ClusterSnapshot s = withNode1AwaitingFence();
        *s.machines[node(2)].fenceDomain.value = {1, 0, 0, 2, FenceWait::None, {2}};
        for (const int i : {0, 1}) {
            s.machines[node(2)].ha.value->services[i].state = ServiceState::Starting;
            s.machines[node(2)].ha.value->services[i].owner = node(2);
        }
        QCOMPARE(inEnglish(urgentProblem(s, cutAt.addSecs(90))->summary),
                 QStringLiteral("node1 is offline; 2 guest(s) starting on node2 (100, 101)"));
        for (const int i : {0, 1})
            s.machines[node(2)].ha.value->services[i].state = ServiceState::Started;
        s.machines[node(2)].running.value->ids = {100, 101, 102};
        QCOMPARE(urgentProblem(s, cutAt.addSecs(100))->kind, ProblemKind::NodeLost);
    }

    void aFailedRgmanagerServiceIsReported()
    {
        ClusterSnapshot s = healthy();
        s.machines[node(1)].running.value->ids = {100};
        for (const int id : {1, 2})
            s.machines[node(id)].ha.value->services[1].state = ServiceState::Failed;
        const auto one = urgentProblem(s, cutAt);
        QCOMPARE(one->remedy, VerbKind::RecoverService);
        QCOMPARE(one->guest, 101);
    }
};

BINOME_TEST(TstIncident)
#include "tst_incident.moc"
