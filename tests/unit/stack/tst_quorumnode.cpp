// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/node/drillnetwork.h"
#include "core/action/verbs/eventualfailover.h"
#include "core/action/verbs/plannedfacts.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/membership.h"
#include "core/model/prediction/failuremodel.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/incidents/trackedcluster.h"
#include "tests/unit/pendingupdate.h"
#include "tests/unit/pvetrio.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
ClusterSnapshot trioWithRules(const QByteArray &rules = strictPairRule, QuorumNode third = {},
                              PvePair pair = {})
{
    pair.haRules = "vm: 101\nvm: 100\n" + rules;
    return third.joinedTo(pair.snapshot());
}

Health healthOfTrio(const ClusterSnapshot &snapshot)
{
    return healthOf(
        snapshot, [](const EvidenceRef &) { return std::optional(std::chrono::milliseconds(0)); });
}

QString causesInTrio(const ClusterSnapshot &snapshot)
{
    QStringList ids;
    for (const Problem &problem : healthOfTrio(snapshot).problems) {
        if (!problem.isAdvice() && problem.explainedBy.isEmpty())
            ids << problem.id();
    }
    return ids.join(u' ');
}

ClusterSnapshot withThreeDeclaredNodes(const PvePair &pair = {})
{
    ClusterSnapshot snapshot = trioWithRules({}, {}, pair);
    Machine third = snapshot.machines[pve2];
    third.name = thirdNode;
    third.running.value.value().ids.clear();
    snapshot.machines.insert(thirdNode, third);
    return snapshot;
}

bool printsEmptyName(const Message &text)
{
    for (qsizetype i = 0; i < text.args.size(); ++i) {
        const auto *name = std::get_if<QString>(&text.args[i]);
        const auto *parts = std::get_if<MessageList>(&text.args[i]);
        if (QByteArray(text.source).contains(QByteArray('%' + QByteArray::number(i + 1)))
            && ((name && name->isEmpty())
                || (parts && std::ranges::any_of(*parts, printsEmptyName))))
            return true;
    }
    return false;
}
} // namespace

class TstQuorumNode : public QObject
{
    Q_OBJECT
private slots:
    void thePairIsReadyWithItsVote()
    {
        const ClusterSnapshot now = trioWithRules();
        QCOMPARE(causesInTrio(now), QString());
        QCOMPARE(healthOfTrio(now).nextFailure.state, VerdictState::Ok);
        QCOMPARE(countNodesByServerVote(now, true), 2);
        QCOMPARE(std::ranges::count(now.links, LinkKind::ThirdVote, &Link::kind), 2);
        const FailureModel model(now, {});
        const Failure lostVote{FailureKind::QuorumDisk, {}};
        QVERIFY(model.single().contains(lostVote));
        QCOMPARE(model.predict({lostVote}).state, VerdictState::Ok);
        QCOMPARE(model.predict({lostVote, {FailureKind::Hang, pve1}}).guests.last().fate,
                 Fate::StaysDown);
        for (const VerbKind kind :
             {VerbKind::Maintenance, VerbKind::ShutDownNode, VerbKind::StopBoth,
              VerbKind::ColdStart, VerbKind::DrillPowerLoss})
            QCOMPARE(blockersOf(nodePlanOf(kind, pve1, now)), QString());
        QCOMPARE(blockersOf(nodePlanOf(VerbKind::DrillQuorumLoss, pve1, now)),
                 u"drill.quorumNode"_s);
    }

    void itsLossAsHaMasterIsOneIncident()
    {
        const ClusterSnapshot before = trioWithRules(strictPairRule, {.isMaster = true});
        const Prediction predicted
            = FailureModel(before, {}).predict({{FailureKind::QuorumDisk, {}}});
        QVERIFY(firstOf(predicted.timeline, [](const Consequence &line) {
            return logText(line.text).contains(u"HA pauses");
        }));
        PvePair withoutMaster;
        withoutMaster.managerTime -= 90;
        const ClusterSnapshot lost
            = trioWithRules(strictPairRule, {.isOnline = false, .isMaster = true}, withoutMaster);
        QCOMPARE(causesInTrio(lost), u"quorum.serverLost:pve3"_s);
        QVERIFY(blockersOf(nodePlanOf(VerbKind::RebootNode, pve1, lost)).contains(u"votes.lost"));

        Sample::TrackedCluster cluster(before);
        cluster.show(before, 10);
        cluster.showSparsely(lost, 180);
        cluster.showSparsely(before, 180);
        QCOMPARE(cluster.store().records().size(), 1);
        QCOMPARE(cluster.latest().type, IncidentType::QuorumServerLost);
        QVERIFY(cluster.latest().until.isValid());
    }

    void itDoesNotPassForALostPeer()
    {
        PvePair pair;
        pair.dead = pve1;
        const ClusterSnapshot now = trioWithRules(strictPairRule, {}, pair);
        QVERIFY(!haveAllNodesJoined(now));
        QCOMPARE(causesInTrio(now), u"node.fencing:pve1"_s);
    }

    void onlyAStrictRuleKeepsAGuestOff_data()
    {
        QTest::addColumn<QByteArray>("rules");
        QTest::addColumn<QString>("advice"); // empty if the rules are enough
        const auto row = [](const char *name, const QByteArray &rules, const char *advice) {
            QTest::newRow(name) << rules << QString::fromUtf8(advice);
        };
        const auto changed = [](const char *from, const char *to) -> QByteArray {
            return QByteArray(strictPairRule).replace(from, to);
        };
        const QByteArray together
            = "resource-affinity: both\n\taffinity positive\n\tresources vm:100,vm:101\n";
        row("none", "",
            "rules add node-affinity binome-pair --resources vm:101,vm:100 --nodes pve1,pve2 "
            "--strict 1");
        row("disabled", strictPairRule + "\tdisable 1\n",
            "groupadd binome-pair --nodes pve1,pve2 --restricted 1");
        row("preference", changed("strict 1", "strict 0").replace(",pve2", ""),
            "rules set node-affinity pair --nodes pve1:1,pve2 --strict 1");
        row("lowest priority", changed("pve1,pve2", "pve1:3,pve2:2,pve3"),
            "--nodes pve1:3,pve2:2 --strict 1");
        row("one guest", changed("vm:100,", ""), "--resources vm:100 ");
        row("inherited", changed("vm:100,", "") + together, "");
        row("two rules", strictPairRule + "node-affinity: b\n\tnodes pve2\n\tresources vm:101\n",
            "HA ignores the rule pair");
        row("conflict", changed("pve1", "pve1:2") + together, "HA ignores the rule pair");
        const QByteArray group
            = "\tgroup g\n" + changed("vm:100,", "") + "group: g\n\tnodes pve1,pve2\n";
        row("open group", group, "groupset g --nodes pve1,pve2 --restricted 1");
        row("restricted group", group + "\trestricted 1\n", "");
    }

    void onlyAStrictRuleKeepsAGuestOff()
    {
        QFETCH(const QByteArray, rules);
        QFETCH(const QString, advice);
        const ClusterSnapshot now = trioWithRules(rules);
        const Health health = healthOfTrio(now);
        const bool isSafe = advice.isEmpty();
        QCOMPARE(causesInTrio(now), isSafe ? QString() : u"failover.quorumNode:pve3"_s);
        QCOMPARE(health.nextFailure.state, isSafe ? VerdictState::Ok : VerdictState::Warning);
        const QString nextStep = logText(health.problems.value(0).nextStep);
        QVERIFY2(nextStep.contains(advice), qPrintable(nextStep));
        for (const VerbKind kind :
             {VerbKind::Maintenance, VerbKind::ShutDownNode, VerbKind::DrillPowerLoss})
            QCOMPARE(nodePlanOf(kind, pve1, now).blocked(), !isSafe);
    }

    void aNewGuestIsRestrictedBeforeHaManagesIt()
    {
        PvePair pair;
        pair.running[0] += "103\n";
        pair.storage += "nodes/pve1/qemu-server/103.conf:scsi0: shared:103/vm-103-disk-0.raw\n";
        ClusterSnapshot now = withGuest(trioWithRules(strictPairRule, {}, pair), {103, pve1});
        const Verb protect{.kind = VerbKind::ProtectGuest, .vmid = 103};
        const QStringList commands = commandsOf(planVerb(protect, now));
        QVERIFY(commands.value(0).startsWith(
            u"ha-manager add vm:103 --state ignored; ha-manager rules"));
        QCOMPARE(commands.value(1), u"ha-manager set vm:103 --state started"_s);
        QList<GuestView> guests = guestsOf(now);
        applyPlannedVerb(protect, now, guests);
        QCOMPARE(failoverVerdictOf(now, guests).state, VerdictState::Ok);
    }

    void protectAddsAMissingRuleAndVerifiesIt()
    {
        FakeShell shell(trioWithRules({}));
        shell.commandsTakeEffect = false;
        const ActionPlan plan = guestPlanOf(VerbKind::ProtectGuest, 100, shell.snap);
        QCOMPARE(blockersOf(plan), QString());
        QVERIFY(!plan.steps.front().verify(shell));
        shell.snap = trioWithRules();
        QVERIFY(plan.steps.front().verify(shell));
        const QByteArray preference = QByteArray(strictPairRule).replace("strict 1", "strict 0");
        QCOMPARE(blockersOf(guestPlanOf(VerbKind::ProtectGuest, 100, trioWithRules(preference))),
                 u"service.quorumNode"_s);
    }

    void anUpdateRequiresTheRule()
    {
        PvePair pair;
        const ActionPlan plan = PendingUpdate().plan(QuorumNode().joinedTo(pair.snapshot()));
        QVERIFY(plan.blocked() && PvePair::planSummaryText(plan).contains("off the quorum server"));
        pair.haRules = strictPairRule;
        QCOMPARE(blockersOf(PendingUpdate().plan(QuorumNode().joinedTo(pair.snapshot()))),
                 QString());
    }

    void theNetworkDrillAlsoCutsItsLinks()
    {
        ClusterSnapshot now = trioWithRules();
        NetInterface bridge;
        bridge.name = u"vmbr0"_s;
        bridge.addresses = {u"10.77.0.11"_s};
        now.machines[pve1].interfaces.value = NetInterfaces{bridge};
        CorosyncLink second;
        second.to = u"10.78.0.3"_s;
        now.machines[pve1].corosyncLinks.value.value().peers << CorosyncPeer{3, {{}, second}};
        const NetworkCut cut = networkCutOf(pve1, now).value();
        QVERIFY(cut.over.contains(u"10.77.0.13"));
        QCOMPARE(cut.otherLinks, QStringList{second.to});
    }

    void itsGuestsAreNeverReportedAsStopped()
    {
        QCOMPARE(guestsOf(withGuest(trioWithRules(), {300, thirdNode})).size(), 2);
        PvePair pair;
        pair.running[0].clear();
        pair.services = PvePair::service("vm:100", "pve3", "started");
        const ClusterSnapshot now = withGuest(trioWithRules({}, {}, pair), {100, thirdNode});
        QCOMPARE(guestsOf(now).first().state, GuestState::Unknown);
    }

    void threeDeclaredNodesGetAdvice()
    {
        const ClusterSnapshot now = withThreeDeclaredNodes();
        const Verdict failover = healthOfTrio(now).nextFailure;
        QVERIFY(QString(logText(failover.headline) + logText(failover.reason))
                    .contains(u"quorumServer"));
        for (const VerbKind kind :
             {VerbKind::Maintenance, VerbKind::UpdateNodes, VerbKind::StopBoth})
            QVERIFY(findingTextOf(nodePlanOf(kind, pve1, now), "cluster.pair")
                        .contains(u"quorumServer"));
    }

    void threeDeclaredNodesPrintNoEmptyName()
    {
        PvePair afterLoss;
        afterLoss.dead = pve1;
        PvePair inMaintenance;
        inMaintenance.maintenanceOf = "pve1";
        MessageList texts;
        for (const PvePair &pair : {PvePair(), afterLoss, inMaintenance}) {
            const ClusterSnapshot now = withThreeDeclaredNodes(pair);
            for (const Problem &problem : healthOfTrio(now).problems)
                texts << problem.title << problem.consequence << problem.summary
                      << problem.nextStep;
            for (const VerbEntry &verb : allVerbs()) {
                const ActionPlan plan = planVerb({.kind = verb.kind,
                                                  .node = pve1,
                                                  .vmid = 100,
                                                  .resource = ResourceName(u"r0"_s)},
                                                 now);
                texts << plan.title;
                for (const Finding &finding : plan.findings)
                    texts << finding.text;
            }
        }
        QStringList faulty;
        for (const Message &text : std::as_const(texts)) {
            if (printsEmptyName(text))
                faulty << logText(text);
        }
        QVERIFY2(faulty.isEmpty(), qPrintable(faulty.join(u'\n')));
    }
};

BINOME_TEST(TstQuorumNode)
#include "tst_quorumnode.moc"
