// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/node/lastdrill.h"
#include "core/action/steps/expectations.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/stack/pve3/pve3drill.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/provensample.h"

#include <QTest>

using namespace Core;
using namespace Sample;
using namespace Testing;

namespace
{
using Change = std::function<void(ClusterSnapshot &)>;

Verb verb()
{
    Verb verb;
    verb.kind = VerbKind::DrillPowerLoss;
    verb.node = node(1);
    return verb;
}

QStringList blockersOf(const ActionPlan &plan)
{
    QStringList ids;
    for (const Finding &finding : plan.findings) {
        if (finding.severity == Severity::Blocker)
            ids << finding.id;
    }
    return ids;
}

// Adds the facts that describe the node's network.
ClusterSnapshot withNetworkFacts()
{
    ClusterSnapshot s = proven();
    for (const int id : {1, 2}) {
        Machine &machine = s.machines[node(id)];
        const QString address = u"10.1.1.%1"_s.arg(id);
        machine.quorum.value->nodeAddresses = {address};
        machine.interfaces.value->first().addresses = {address};
        IscsiSession disk;
        disk.portal = u"10.1.1.9:3260"_s;
        machine.iscsiSessions = observedFact(node(id), "iscsi", IscsiSessions{disk});
    }
    return s;
}

Verb networkVerb()
{
    Verb userRequest = verb();
    userRequest.kind = VerbKind::DrillNetworkLoss;
    return userRequest;
}

const QString timer = u"sleep 300; ip link set vmbr0 up"_s;
const QString cut = u"ip link set eth0 down"_s;

// The node loses power. Its peer fences it and starts its guests.
void loseNode(FakeShell &shell, bool fenceReboots)
{
    if (shell.powers[node(1)] != PowerState::Off
        || !isMachineReachable(shell.snap.machines[node(1)]))
        return;
    Command dies;
    dies.program = u"shutdown"_s;
    dies.arguments = {fenceReboots ? u"-r"_s : u"-h"_s, u"now"_s};
    static_cast<void>(shell.run(node(1), dies));
    if (fenceReboots)
        shell.powers[node(1)] = PowerState::On;
}

struct DrillRunFixture {
    explicit DrillRunFixture(std::function<void(FakeShell &)> beforeEachPoll) : shell(proven())
    {
        shell.powers[node(1)] = PowerState::On;
        shell.beforeEachPoll = std::move(beforeEachPoll);
        run = runPlan(planDrill(verb(), proven()), shell);
    }
    QString lastMessageText() const
    {
        return shell.progressReports.isEmpty() ? QString()
                                               : logText(shell.progressReports.last().text);
    }
    FakeShell shell;
    FakeRun run;
};
} // namespace

class TstDrillPlan : public QObject
{
    Q_OBJECT
private slots:
    void aDrillRequiresAdministratorNameAndReason()
    {
        const ActionPlan plan = planDrill(verb(), proven());
        QCOMPARE(blockersOf(plan), QStringList());
        QCOMPARE(plan.needs, UserRole::Administrator);
        QCOMPARE(plan.confirmation, (Confirmation{ConfirmationKind::TypeName, u"node1"_s, true}));
        QCOMPARE(plan.touches, QList<NodeName>({node(1), node(2)}));
        QCOMPARE(plan.pointOfNoReturnStep(), 1);
        QVERIFY(!plan.steps[2].info.mayStopWatching); // before the power-on
        QVERIFY(plan.steps[3].info.isRecoveryStep);
    }

    void theOutageIncludesTheDelaysOfTheLostNode()
    {
        using namespace std::chrono_literals;
        ClusterSnapshot s = proven();
        const auto outage = [&s](int id) {
            return planDrill({VerbKind::DrillPowerLoss, node(id)}, s).changes.outage;
        };
        const TimeRange plain = outage(1).value_or(TimeRange());
        ClusterConfig config = s.configuration.value_or(ClusterConfig());
        config.postFailDelay = 120s;
        config.nodes[0].methods[0].devices[0].name = u"delayed"_s;
        config.fenceDevices << FenceDevice{.name = u"delayed"_s, .delay = 20};
        s.configuration = config;
        QCOMPARE(outage(1), (plain + TimeRange{140s, 140s}));
        QCOMPARE(outage(2), (plain + TimeRange{120s, 120s}));
    }

    void theDisplayedOutageContainsThePredictedOne()
    {
        using namespace std::chrono_literals;
        const auto shown = [](const TimeRange &predicted) {
            ActionPlan plan;
            expectOutage(plan, predicted);
            return logText(plan.findings.first().text).section(u": "_s, 1);
        };
        QCOMPARE(shown({8s, 25s}), u"8 s to 25 s"_s);
        QCOMPARE(shown({8900ms, 140100ms}), u"8 s to 141 s"_s);
        QCOMPARE(shown({659s, 661s}), u"10 min to 12 min"_s);
    }

    void onlyAHealthyClusterIsTested_data()
    {
        QTest::addColumn<Change>("change");
        QTest::addColumn<QString>("blocker");
        const auto row = [](const char *name, const char *blocker, const Change &change) {
            QTest::newRow(name) << change << QString::fromLatin1(blocker);
        };
        row("the other node is silent", "node.unsound", [](auto &s) { silence(s, 2); });
        row("no quorum without it", "votes.lost", [](auto &s) {
            s.machines[node(2)].quorum.value->totalVotes = 2;
            s.machines[node(2)].quorum.value->quorumDeviceVotes.reset();
        });
        row("a resync", "drill.copy", [](auto &s) {
            drbd(s, 2, 1).disk = DiskState::Inconsistent;
            drbd(s, 2, 1).peers.first().connection = DrbdConnection::SyncTarget;
        });
        row("a verification", "drill.copy", [](auto &s) {
            for (const int id : {1, 2})
                drbd(s, id, 1).peers.first().connection = DrbdConnection::VerifyS;
        });
        row("unknown whether it can be fenced", "drill.foretold",
            [](auto &s) { s.machines[node(1)].bmc.clear(); });
        row("it could not be powered on again", "drill.way", [](auto &s) {
            s.machines[node(1)].bmc[node(2)].error = Error{ErrorKind::Timeout, message("late"), {}};
        });
        row("a frozen guest would stay down", "drill.foretold", [](auto &s) {
            for (const int id : {1, 2})
                s.machines[node(id)].ha.value->services.first().frozen = true;
        });
    }
    void onlyAHealthyClusterIsTested()
    {
        QFETCH(const Change, change);
        QFETCH(const QString, blocker);
        ClusterSnapshot s = proven();
        change(s);
        const ActionPlan plan = planDrill(verb(), applied(s, QList<Patch>()));
        QVERIFY2(blockersOf(plan).contains(blocker), qPrintable(blockersOf(plan).join(u' ')));
        QVERIFY(plan.steps.empty());
    }

    void aNodeRebootedByFencingIsNotPoweredOnAgain()
    {
        const DrillRunFixture drilled([](FakeShell &shell) { loseNode(shell, true); });
        QVERIFY2(drilled.run.done(), qPrintable(drilled.lastMessageText()));
        QCOMPARE(drilled.shell.ordered, QStringList(u"node1 off through node2"_s));
        QVERIFY2(drilled.lastMessageText().contains(u"100"_s),
                 qPrintable(drilled.lastMessageText()));
    }

    void aNodeThatStaysOffIsPoweredOn()
    {
        const DrillRunFixture drilled([](FakeShell &shell) {
            loseNode(shell, false);
            const bool isBack = shell.ordered.size() == 2;
            if (isBack && !shell.sent.contains(u"node1# fence_tool join"_s))
                static_cast<void>(shell.run(node(1), {u"fence_tool"_s, {u"join"_s}}));
        });
        QVERIFY2(drilled.run.done(), qPrintable(drilled.lastMessageText()));
        QCOMPARE(drilled.shell.ordered,
                 QStringList({u"node1 off through node2"_s, u"node1 on through node2"_s}));
    }

    void aNodeOutsideTheFenceDomainHasNotRejoined()
    {
        const DrillRunFixture drilled([](FakeShell &shell) { loseNode(shell, false); });
        QCOMPARE(logText(drilled.run.error.value_or(Error()).what),
                 u"node1 is not in the fence domain of node2 yet"_s);
    }

    void aLastMinuteChangeAbortsTheDrill()
    {
        DrillRunFixture drilled(
            [](FakeShell &shell) { drbd(shell.snap, 2, 1).disk = DiskState::Failed; });
        QCOMPARE(drilled.run.step, 1);
        QCOMPARE(drilled.run.error->kind, ErrorKind::Refused);
        // A node that someone else powered off in the meantime is not powered on either.
        drilled.shell.powers[node(1)] = PowerState::Off;
        const ActionPlan plan = planDrill(verb(), proven());
        QVERIFY(plan.steps[3].execute(drilled.shell));
        QVERIFY(plan.steps[3].verify(drilled.shell));
        QCOMPARE(drilled.shell.ordered, QStringList());
    }

    void failuresMapToTheirDrill()
    {
        QCOMPARE(drillOf({{FailureKind::Hang, node(1)}}), std::optional(verb()));
        QCOMPARE(drillOf({{FailureKind::Network, node(1)}}), std::optional(networkVerb()));
        QVERIFY(!drillOf({{FailureKind::Bmc, node(1)}}));
        QVERIFY(!drillOf({{FailureKind::Hang, node(1)}, {FailureKind::QuorumDisk, {}}}));
    }

    void anUnknownNetworkIsNotDisconnected()
    {
        QVERIFY(blockersOf(planDrill(networkVerb(), proven())).contains(u"drill.network"_s));
        ClusterSnapshot s = withNetworkFacts();
        QCOMPARE(blockersOf(planDrill(networkVerb(), s)), QStringList());
        s.machines[node(1)].iscsiSessions.value->clear(); // the quorum disk uses another path
        QCOMPARE(blockersOf(planDrill(networkVerb(), s)), QStringList(u"drill.network"_s));
    }

    void disconnectingRequiresARestoreTimer_data()
    {
        QTest::addColumn<bool>("runs");
        QTest::newRow("it runs") << true;
        QTest::newRow("it ended meanwhile") << false;
    }
    void disconnectingRequiresARestoreTimer()
    {
        QFETCH(const bool, runs);
        FakeShell shell(withNetworkFacts());
        shell.powers = {{node(1), PowerState::On}, {node(2), PowerState::On}};
        shell.answers[timer] = {0, "4711 eth0\n", {}};
        shell.answers[u"kill -0 4711"_s] = {0, {}, {}};
        shell.answers[cut] = {runs ? 0 : 75, {}, {}};
        shell.beforeEachPoll = [](FakeShell &now) {
            if (now.sent.contains(u"node1# "_s + cut)
                && isMachineReachable(now.snap.machines[node(1)])) {
                Command dies;
                dies.program = u"shutdown"_s;
                dies.arguments = {u"-r"_s, u"now"_s};
                static_cast<void>(now.run(node(1), dies));
            }
        };
        const FakeRun run = runPlan(planDrill(networkVerb(), withNetworkFacts()), shell);
        if (runs) {
            QVERIFY2(run.done(), run.error ? qPrintable(logText(run.error->what)) : "");
        } else {
            QCOMPARE(run.step, 2);
            QCOMPARE(run.error->kind, ErrorKind::Refused);
        }
        QCOMPARE(shell.ordered, QStringList());
        QVERIFY(shell.sent.indexOf(u"node1# "_s + timer) < shell.sent.indexOf(u"node1# "_s + cut));
    }

    void aMissingFailoverIsReported()
    {
        const DrillRunFixture drilled([](FakeShell &shell) {
            loseNode(shell, false);
            shell.snap.machines[node(2)].running.value->ids = {102};
        });
        QCOMPARE(drilled.run.step, 2);
        QCOMPARE(logText(drilled.run.error->what), u"Guest 100 is not running on node2 yet"_s);
        QVERIFY2(drilled.lastMessageText().startsWith(u"not as predicted"_s),
                 qPrintable(drilled.lastMessageText()));
    }

    void aGuestWhoseStartHasFailedHasNotFailedOver()
    {
        const DrillRunFixture drilled([](FakeShell &shell) {
            loseNode(shell, false);
            if (isMachineReachable(shell.snap.machines[node(1)]))
                return;
            for (HaService &service : shell.snap.machines[node(2)].ha.value->services)
                service.nativeState = u"FAILED"_s;
        });
        QCOMPARE(drilled.run.step, 2);
        QCOMPARE(logText(drilled.run.error->what), u"Guest 100 is not running on node2 yet"_s);
    }

    void aLockedGuestBlocksTheDrill()
    {
        const auto lock = [](ClusterSnapshot &s, int guest) {
            for (const int id : {1, 2})
                s.machines[node(id)].guestStorage.value->settings[guest].lock = u"backup"_s;
        };
        ClusterSnapshot s = proven();
        lock(s, 102); // on the survivor
        QCOMPARE(blockersOf(planDrill(verb(), s)), QStringList());
        lock(s, 100);
        QCOMPARE(blockersOf(planDrill(verb(), s)), QStringList(u"drill.locked"_s));

        const DrillRunFixture meanwhile([&lock](FakeShell &shell) { lock(shell.snap, 100); });
        QCOMPARE(meanwhile.run.error.value().kind, ErrorKind::Refused);
        QCOMPARE(meanwhile.shell.ordered, QStringList());
    }

    void thePlanWarnsThatNoTimerPowersTheNodeOn()
    {
        const ActionPlan plan = planDrill(verb(), proven());
        QVERIFY(firstWith(plan.findings, &Finding::id, u"drill.unattended"_s));
    }

    void theDrillFailsIfTheSurvivorBecomesUnreachable()
    {
        const ActionPlan plan = planDrill(verb(), proven());
        FakeShell shell(proven());
        shell.powers[node(1)] = PowerState::On;
        QVERIFY(plan.steps[1].execute(shell));
        shell.cut = {node(1), node(2)};
        shell.patience = 400;
        const Expected<void> seen = plan.steps[2].verify(shell);
        QVERIFY(!seen);
        QVERIFY2(
            logText(seen.error().what).contains(u"node2 is unreachable, and node1 is unreachable"),
            qPrintable(logText(seen.error().what)));
    }
};

BINOME_TEST(TstDrillPlan)
#include "tst_drillplan.moc"
