// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/verbs/endstate.h"
#include "core/model/health/forcedquorum.h"
#include "core/model/health/statusfindings.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/pveguests.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// Output of corosync 3.1.7 after the plan's commands have run.
const QByteArray forcedOutput = "Quorum information\n------------------\n"
                                "Quorum provider:  corosync_votequorum\n"
                                "Nodes:            1\nNode ID:          1\n"
                                "Ring ID:          1.d\nQuorate:          Yes\n\n"
                                "Votequorum information\n----------------------\n"
                                "Expected votes:   1\nHighest expected: 1\n"
                                "Total votes:      1\nQuorum:           1  \n"
                                "Flags:            Quorate \n\n"
                                "Membership information\n----------------------\n"
                                "    Nodeid      Votes Name\n"
                                "         1          1 pve1 (local)\n";
const QString reload = u"corosync-cfgtool -R"_s;
const QString startQdevice = u"systemctl restart corosync-qdevice"_s;

ClusterSnapshot withoutQuorum()
{
    PvePair pair;
    pair.dead = pve2;
    pair.thirdVote = "A,NV,NMW";
    return pair.snapshot();
}

ClusterSnapshot withForcedQuorum()
{
    return withOutput(withoutQuorum(), pve1, "corosync-quorum", forcedOutput);
}

ClusterSnapshot clusterAfterRejoin()
{
    PvePair pair;
    pair.registered[0] = false;
    return pair.snapshot();
}
} // namespace

class TstForcedQuorum : public QObject
{
    Q_OBJECT
private slots:
    void qdeviceVoteIsRemovedFirst()
    {
        const ActionPlan plan = nodePlanOf(VerbKind::LowerVotes, pve1, withoutQuorum());
        QCOMPARE(commandsOf(plan),
                 QStringList({u"systemctl stop corosync-qdevice"_s,
                              u"corosync-cmapctl -s quorum.device.votes u32 0"_s,
                              u"pvecm expected 1"_s}));
        QCOMPARE(plan.confirmation.expected, u"absolutely pve2"_s);
        QVERIFY(findingTextOf(plan, "votes.qdevice").contains(u"both nodes will have quorum"));
    }

    void forcingQuorumWithoutAQdeviceTakesOneCommand()
    {
        ClusterSnapshot now = withoutQuorum();
        now.configuration.value().quorumServer.reset();
        QCOMPARE(commandsOf(nodePlanOf(VerbKind::LowerVotes, pve1, now)),
                 QStringList{u"pvecm expected 1"_s});
    }

    void warningLastsWhileQuorumIsForced()
    {
        // HA has recovered the guests, so no more serious incident remains.
        PvePair settled;
        settled.dead = pve2;
        settled.services = PvePair::service("vm:100", "pve1", "started");
        const ClusterSnapshot now
            = withOutput(settled.snapshot(), pve1, "corosync-quorum", forcedOutput);
        QCOMPARE(urgentProblem(now, PvePair::at()).value_or(Problem()).kind,
                 ProblemKind::QuorumForced);
        QCOMPARE(std::ranges::count(statusFindingsOf(withForcedQuorum()), u"corosync.forced"_s,
                                    &Finding::id),
                 1);
        for (const ClusterSnapshot &other :
             {PvePair().snapshot(), settled.snapshot(), withoutQuorum(), clusterAfterRejoin()})
            QVERIFY(!forcedQuorumProblem(other));
    }

    void lastManStandingIsNotReportedAsForcedQuorum()
    {
        const QByteArray output
            = QByteArray(forcedOutput).replace("Quorate \n", "Quorate LastManStanding\n");
        QVERIFY(!forcedQuorumProblem(withOutput(withoutQuorum(), pve1, "corosync-quorum", output)));
    }

    void restoringVotesOnALoneNodeWarnsOfTheOutage()
    {
        const ActionPlan plan = nodePlanOf(VerbKind::RestoreVotes, pve1, withForcedQuorum());
        QCOMPARE(commandsOf(plan), QStringList({reload, startQdevice}));
        QVERIFY(findingTextOf(plan, "votes.lost").contains(u"pve1 will lose quorum"));
        QCOMPARE(plan.impact().harm, Harm::Down);
        QCOMPARE(plan.confirmation.kind, ConfirmationKind::TypeName);
    }

    void restoringAfterTheRejoinIsHarmless()
    {
        const ActionPlan plan = nodePlanOf(VerbKind::RestoreVotes, pve1, clusterAfterRejoin());
        QCOMPARE(commandsOf(plan), QStringList({reload, startQdevice}));
        QCOMPARE(plan.impact().harm, Harm::None);
        QVERIFY(predictEndState(plan, clusterAfterRejoin())
                    .voter.isEmpty()); // the QDevice may vote again
        FakeShell shell(clusterAfterRejoin());
        shell.commandsTakeEffect = false;
        QCOMPARE(runPlan(plan, shell).step, 1); // the daemon did not start
        FakeShell working(clusterAfterRejoin());
        working.commandsTakeEffect = false;
        working.beforeCommand = [](FakeShell &self, const QString &line) {
            if (line == startQdevice)
                self.snap = PvePair().snapshot();
        };
        QVERIFY(runPlan(plan, working).done());
    }

    void restoringNeverActivatesAnotherConfiguration()
    {
        ClusterSnapshot now = clusterAfterRejoin();
        now.machines[pve1].quorum.value.value().configVersion = 2;
        QCOMPARE(blockersOf(nodePlanOf(VerbKind::RestoreVotes, pve1, now)), u"votes.drift"_s);
    }

    void healthyClusterHasNothingToRestore()
    {
        QCOMPARE(blockersOf(nodePlanOf(VerbKind::RestoreVotes, pve1, PvePair().snapshot())),
                 u"votes.normal"_s);
    }
};

BINOME_TEST(TstForcedQuorum)
#include "tst_forcedquorum.moc"
