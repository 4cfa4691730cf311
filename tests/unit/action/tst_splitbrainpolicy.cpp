// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/safety/copyguard.h"
#include "core/action/splitbrain/dismissplans.h"
#include "core/action/splitbrain/repairplan.h"
#include "core/model/health/autodiscard.h"
#include "core/model/health/health.h"
#include "core/model/health/policyoutcome.h"
#include "core/parse/drbdlog.h"
#include "core/stack/stacks.h"
#include "tests/testmain.h"
#include "tests/unit/repairshell.h"

#include <QTest>

using namespace Core;
using namespace Sample;
using namespace Qt::StringLiterals;

namespace
{
// Kernel log of DRBD 8.4.11 on the node that lost its writes.
constexpr auto automaticResolution = R"(now 1766304000 +0000 90.0
[ 81.1] block drbd1: drbd_sync_handshake:
[ 81.2] block drbd1: self 1764E3199369EC7A:FF5D3757A87B83F3:77C2E9F9A89EAEF4:77C1E9F9A89EAEF5 bits:64 flags:0
[ 81.3] block drbd1: peer 3C3F33709B4A8AD7:FF5D3757A87B83F3:77C2E9F9A89EAEF5:77C1E9F9A89EAEF5 bits:320 flags:0
[ 81.4] block drbd1: uuid_compare()=100 by rule 90
[ 81.5] block drbd1: Split-Brain detected, 1 primaries, automatically solved. Sync from peer node
[ 81.6] block drbd1: peer( Unknown -> Primary ) conn( WFReportParams -> WFBitMapT ) disk( UpToDate -> Outdated ) pdsk( DUnknown -> UpToDate )
[ 81.7] block drbd1: conn( WFSyncUUID -> SyncTarget ) disk( Outdated -> Inconsistent )
[ 81.8] block drbd1: Began resync as SyncTarget (will sync 512 KB [128 bits set]).
[ 81.9] block drbd1: conn( SyncTarget -> Connected ) disk( Inconsistent -> UpToDate )
)";

ClusterSnapshot withLog(const QByteArray &log, ClusterSnapshot s = drbdCluster())
{
    s.machines[node(2)].drbdLog = observedFact(node(2), "drbd-log", parseDrbdLog(log).value());
    return s;
}

bool invalidates(const ActionPlan &plan)
{
    return previews(plan).contains(u"drbdadm invalidate r1"_s);
}
} // namespace

// DRBD's after-sb policies: their prediction, and the warnings before and after they apply.
class TstSplitBrainPolicy : public QObject
{
    Q_OBJECT
private slots:
    // `loses` has one digit for each combination of local and peer role (Secondary or Primary), in
    // the order SS, SP, PS, PP.
    void theLosingSideIsPredicted_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<bool>("hasChanges");
        QTest::addColumn<QString>("loses");
        const auto row = [](const char *options, bool hasChanges, const char *loses) {
            QTest::addRow("%s, %s", options, hasChanges ? "changed" : "unchanged")
                << QString::fromLatin1(options) << hasChanges << QString::fromLatin1(loses);
        };
        row("disconnect disconnect disconnect", false, "0000");
        row("discard-younger-primary disconnect disconnect", true, "1000");
        row("discard-older-primary disconnect disconnect", true, "1000");
        row("discard-least-changes disconnect disconnect", true, "1000");
        row("discard-zero-changes disconnect disconnect", true, "0000");
        row("discard-zero-changes disconnect disconnect", false, "1000");
        row("discard-node-node1 disconnect disconnect", true, "1000");
        row("discard-node-node2.example.org consensus violently-as0p", true, "0000");
        row("disconnect discard-secondary disconnect", true, "0100");
        row("disconnect consensus call-pri-lost-after-sb", false, "0000");
        row("discard-least-changes consensus disconnect", true, "1100");
        row("discard-least-changes violently-as0p violently-as0p", true, "1111");
        row("discard-zero-changes call-pri-lost-after-sb call-pri-lost-after-sb", false, "1111");
        row("discard-zero-changes call-pri-lost-after-sb call-pri-lost-after-sb", true, "0000");
        row("from-a-later-release disconnect disconnect", true, "1000");
    }
    void theLosingSideIsPredicted()
    {
        QFETCH(const QString, options);
        QFETCH(const bool, hasChanges);
        QFETCH(const QString, loses);
        const QStringList values = options.split(u' ');
        const SplitPolicy policy{r1, values[0], values[1], values[2]};
        QString predicted;
        for (const Role own : {Role::Secondary, Role::Primary}) {
            for (const Role other : {Role::Secondary, Role::Primary}) {
                const QString option = optionThatDiscards(policy, {node(1), own, hasChanges},
                                                          {node(2), other, true});
                predicted += option.isEmpty() ? u'0' : u'1';
            }
        }
        QCOMPARE(predicted, loses);
    }

    void theVictimIsInvalidatedIfThePolicyCouldFavourIt_data()
    {
        QTest::addColumn<QByteArray>("noPrimary");
        QTest::addColumn<bool>("keptWrote");
        QTest::addColumn<bool>("expected");
        const auto row = [](const char *policy, bool keptWrote, bool expected) {
            QTest::addRow("%s, %d", policy, int(keptWrote))
                << QByteArray(policy) << keptWrote << expected;
        };
        row("disconnect", false, false);
        row("discard-zero-changes", true, false);
        row("discard-zero-changes", false, true);
        row("discard-least-changes", true, true);
        row("discard-younger-primary", true, true);
        row("discard-node-node1", true, true);
        row("discard-node-node2", false, false);
    }
    void theVictimIsInvalidatedIfThePolicyCouldFavourIt()
    {
        QFETCH(const QByteArray, noPrimary);
        QFETCH(const bool, keptWrote);
        QFETCH(const bool, expected);
        for (const Role kept : {Role::Primary, Role::Secondary}) {
            RepairShell shell;
            setPolicy(shell.snap, noPrimary.constData(), "discard-secondary");
            wrote(shell.snap, 1, keptWrote ? mib : 0, 3 * mib);
            drbd(shell.snap, 1, 1).role = kept;
            const ActionPlan plan = planRepair(saving(2), shell.snap);
            QCOMPARE(has(plan, Severity::Warning, "splitbrain.policy"), expected);
            VERIFY_DONE(shell.perform(plan));
            QCOMPARE(shell.hasSent("node2# drbdadm invalidate r1"), expected);
        }
    }

    void anUnknownPolicyRequiresInvalidation()
    {
        ClusterSnapshot s = bothWrote();
        for (const int id : {1, 2})
            s.machines[node(id)].drbdConfig = {};
        QVERIFY(invalidates(planRepair(saving(2), s)));
    }

    void bothTheRunningAndTheConfiguredPolicyAreChecked()
    {
        ClusterSnapshot s = bothWrote();
        s.machines[node(1)].splitPolicies
            = observedFact(node(1), "drbd-policies", SplitPolicies{{r1, u"discard-local"_s}});
        const ActionPlan plan = planRepair(saving(2), s);
        QVERIFY2(!plan.blocked() && invalidates(plan), dumpPlan(plan).constData());
        QVERIFY(dumpPlan(plan).contains("after-sb-0pri discard-node-node1"));
        disconnectDrbd(s, 1, waits, alone); // node1 keeps its options, and node2 reads the files
        VERIFY_FINDING(planRepair(saving(2), s), Blocker, "splitbrain.policy");
    }

    void policiesThatDifferBetweenTheNodesBlock()
    {
        ClusterSnapshot s = bothWrote();
        setOption(s, 2, "net/after-sb-1pri", "discard-secondary");
        VERIFY_FINDING(planRepair(saving(2), s), Blocker, "splitbrain.policy");
    }

    void aPolicyChangedAfterPlanningStopsTheDiscard()
    {
        RepairShell shell;
        shell.runningOptions = "net {\n\tafter-sb-0pri   \tdiscard-least-changes;\n}\n";
        VERIFY_FAILS(shell.repair(), "after-sb-0pri discard-least-changes");
        QVERIFY(!shell.hasSent("--discard-my-data"));
        shell.snap.machines[node(1)].splitPolicies = observedFact(
            node(1), "drbd-policies", SplitPolicies{{r1, u"discard-least-changes"_s}});
        setPolicy(shell.snap, "discard-least-changes", "disconnect");
        VERIFY_DONE(shell.repair({.resource = r1}));
        QVERIFY(shell.hasSent("node2# drbdadm invalidate r1"));
    }

    void aRestartLosesWritesOnlyUnderAPolicyThatDiscards()
    {
        ClusterSnapshot s = bothWrote();
        disconnectDrbd(s, 1, DrbdConnection::WFConnection, DrbdConnection::WFConnection);
        const auto losses
            = [&s] { return lossesOf(CopyEffects::returns(node(2)), copiesOf(s), s); };
        setPolicy(s, "disconnect", "disconnect");
        QVERIFY(losses().isEmpty());
        setPolicy(s, "discard-zero-changes", "discard-secondary");
        QCOMPARE(losses().value(0).node, node(2));
    }

    void aConnectedResourceNeedsNoWarning()
    {
        ClusterSnapshot s = drbdCluster();
        addRgmanager(s);
        setPolicy(s, "discard-zero-changes", "discard-secondary");
        QVERIFY(!losesWrites(planVerb(verb(VerbKind::RebootNode, 2), s)));
    }

    void theLosingSideIsReadFromEitherNodesLog()
    {
        const AutoDiscard own = autoDiscards(withLog(automaticResolution)).value(0);
        QCOMPARE(own.node, node(2));
        QCOMPARE(own.resource, r1);
        QCOMPARE(own.amount, fromKiB(256));
        const QByteArray won = QByteArray(automaticResolution).replace("peer node", "this node");
        const AutoDiscard peer = autoDiscards(withLog(won)).value(0);
        QCOMPARE(peer.node, node(1));
        QCOMPARE(peer.amount, fromKiB(1280));
    }

    void aResolutionThatLostNothingIsNotReported()
    {
        const QByteArray log = automaticResolution;
        QVERIFY(autoDiscards(withLog(QByteArray(log).replace("bits:64", "bits:0"))).isEmpty());
        QVERIFY(autoDiscards(withLog(log.first(log.indexOf("[ 81.6]")))).isEmpty());
    }

    // The kernel logs the same line when its policy agrees with a repair.
    void theDiscardOfARepairIsNotReported()
    {
        RepairShell shell;
        shell.uuids[node(2)] = "1764E3199369EC7B";
        VERIFY_DONE(shell.repair());
        QVERIFY(autoDiscards(withLog(automaticResolution, shell.snap)).isEmpty());
    }

    void anAutomaticDiscardIsAWarningUntilAcknowledged()
    {
        RepairShell shell(withLog(automaticResolution));
        QCOMPARE(healthOf(shell.snap).data.state, VerdictState::Warning);
        VERIFY_FINDING(planAcknowledgeLoss(r2, shell.snap), Blocker, "acknowledge.none");
        VERIFY_DONE(shell.perform(planAcknowledgeLoss(r1, shell.snap)));
        QCOMPARE(healthOf(shell.snap).data.state, VerdictState::Ok);
        const QByteArray next = QByteArray(automaticResolution).replace("1764E3", "2864E3");
        QCOMPARE(autoDiscards(withLog(next, shell.snap)).size(), 1);
    }
};

BINOME_TEST(TstSplitBrainPolicy)
#include "tst_splitbrainpolicy.moc"
