// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/fencingsteps.h"
#include "core/setup/stagefailover.h"
#include "core/setup/stages.h"
#include "tests/setupsample.h"
#include "tests/stageplans.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace StagePlans;
using SetupSample::n1;
using SetupSample::n2;
using SetupSample::qs;

namespace
{
// The stages that the sample's setup file requires.
QList<const Stage *> clusterStages()
{
    return {stageNamed(u"servers"_s), stageNamed(u"network"_s), stageNamed(u"cluster"_s),
            stageNamed(u"fencing"_s), stageNamed(u"quorum-server"_s)};
}

QString statesOf(const SetupState &state)
{
    const QStringList words{u"unknown"_s, u"waiting"_s, u"skipped"_s,
                            u"blocked"_s, u"ready"_s,   u"done"_s};
    QStringList states;
    for (const Stage *stage : clusterStages())
        states << words[int(checkStage(*stage, state).state)];
    return states.join(u' ');
}

} // namespace

class TstSetupStages : public QObject
{
    Q_OBJECT
private slots:
    void aPlanForNewServersPredictsNoFailoverYet()
    {
        const ActionPlan plan = planOf(u"servers"_s, SetupSample::state("bare"));
        QCOMPARE(logText(plan.changes.failover.value_or(Verdict()).headline), u"No failover yet"_s);
    }

    void theFencingStageDoesNotRuleOutFailoverWithoutGuests()
    {
        const Verdict predicted
            = failoverAfterStage(*stageNamed(u"fencing"_s), StageDirection::Apply, {}, {});
        QCOMPARE(logText(predicted.headline),
                 u"Possible once this stage is done and the checks pass"_s);
    }

    void progressIsReadFromTheMachines()
    {
        QCOMPARE(statesOf(SetupSample::state("bare")), u"ready ready waiting waiting waiting"_s);
        QCOMPARE(statesOf(SetupSample::state("installed")),
                 u"done ready waiting waiting waiting"_s);
        QCOMPARE(statesOf(SetupSample::state("cluster")), u"done done done ready ready"_s);
        QCOMPARE(statesOf(SetupSample::state("fenced")), u"done done done done ready"_s);
        QCOMPARE(statesOf(SetupSample::state("complete")), u"done done done done done"_s);
    }

    void aChangeThatReachedOneNodeIsCopiedToTheOther()
    {
        SetupState state = SetupSample::state("fenced");
        QByteArray &conf = state.surveys[n1].corosyncConf;
        conf.replace("config_version: 1", "config_version: 2");
        const ActionPlan plan = planOf(u"cluster"_s, state);
        QCOMPARE(blockersOf(plan), QString());
        QVERIFY(commandsOf(plan).startsWith(u"n2# install"));

        conf.replace("config_version: 2", "config_version: 1\n    token: 9000");
        QCOMPARE(blockersOf(planOf(u"cluster"_s, state)), u"setup.cluster.files"_s);
    }

    void aFinishedStageHasNothingToRun()
    {
        for (const Stage *stage : clusterStages()) {
            const ActionPlan plan
                = planOf(QLatin1StringView(stage->id), SetupSample::state("complete"));
            QCOMPARE(blockersOf(plan), u"setup.done"_s);
            QVERIFY(plan.steps.empty());
        }
    }

    void anUnreadNodeLeavesEveryStageUnknown()
    {
        SetupState state = SetupSample::state("complete");
        state.surveys.remove(n2);
        state.add(n2, CommandOutput{.out = SetupSample::captured("complete", n2).left(900)}, {});
        QCOMPARE(statesOf(state), u"unknown unknown unknown unknown unknown"_s);
        QCOMPARE(blockersOf(planOf(u"cluster"_s, state, StageDirection::Undo)),
                 u"setup.unreachable"_s);
    }

    void unsuitableServersAreRefused()
    {
        SetupState state = SetupSample::state("bare");
        state.surveys[n2].clockOffset += 1min;
        QCOMPARE(blockersOf(planOf(u"servers"_s, state)), u"setup.clock"_s);
        state = SetupSample::state("bare");
        setFact(state, n2, "hostname", u"debian"_s);
        QCOMPARE(blockersOf(planOf(u"servers"_s, state)), u"setup.hostname"_s);
        setFact(state, n1, "platform", u"other"_s);
        QCOMPARE(blockersOf(planOf(u"servers"_s, state)), u"setup.platform"_s);
    }

    void anInterruptedInstallationIsFinished()
    {
        SetupState state = SetupSample::state("installed");
        setFact(state, n2, "unfinished-packages", u"yes"_s);
        const QString commands = commandsOf(planOf(u"servers"_s, state));
        QVERIFY(commands.contains(u"--configure -a"));
        QCOMPARE(logText(checkStage(*stageNamed(u"servers"_s), state).summary),
                 u"Package installation unfinished"_s);
        QVERIFY(!commands.contains(u"n1#"));
    }

    void aWrongAddressOrInterfaceIsRefused()
    {
        const auto blockersWith = [](QString SetupNode::*field, const QString &value) {
            SetupState state = SetupSample::state("bare");
            state.spec.nodes[0].*field = value;
            return blockersOf(planOf(u"network"_s, state));
        };
        QCOMPARE(blockersWith(&SetupNode::clusterAddress, u"n1"_s), u"setup.address.name"_s);
        QCOMPARE(blockersWith(&SetupNode::clusterAddress, u"127.0.1.1"_s),
                 u"setup.address.missing"_s);
        QCOMPARE(blockersWith(&SetupNode::replicationInterface, u"eth9"_s),
                 u"setup.interface.missing"_s);
        QCOMPARE(blockersWith(&SetupNode::replicationInterface, u"lan"_s),
                 u"setup.interface.used"_s);
        QCOMPARE(blockersWith(&SetupNode::replicationAddress, u"192.0.2.1"_s),
                 u"setup.interface.used"_s);
    }

    void theReplicationLinkNeverDisturbsALiveNetwork()
    {
        SetupState state = SetupSample::state("bare");
        setFact(state, n1, "route", u"198.51.0.0/16 lan"_s);
        QCOMPARE(blockersOf(planOf(u"network"_s, state)), u"setup.interface.overlap"_s);
        state = SetupSample::state("bare");
        state.spec.nodes[1].bmcHost = u"198.51.100.77"_s;
        QCOMPARE(blockersOf(planOf(u"network"_s, state)), u"setup.interface.overlap"_s);
        state = SetupSample::state("complete");
        setFact(state, n1, "replication-saved", {});
        QCOMPARE(planOf(u"network"_s, state).steps.size(), 1U); // saved, but not added or removed
    }

    void aFileThatWasNotLoadedIsNotDone()
    {
        SetupState state = SetupSample::state("complete");
        setFact(state, n2, "running-version", u"1"_s);
        QCOMPARE(statesOf(state), u"done done ready done waiting"_s);
    }

    void onlyDebiansEmptyDefaultClusterIsReplaced()
    {
        SetupState state = SetupSample::state("installed");
        QVERIFY(isDebianDefault(state.of(n1).corosyncConf));
        setFact(state, n1, "stored-resources", u"yes"_s);
        QCOMPARE(blockersOf(planOf(u"cluster"_s, state)), u"setup.cluster.resources"_s);
        state = SetupSample::state("installed");
        state.surveys[n2].corosyncConf.replace("cluster_name: debian", "cluster_name: shop");
        QCOMPARE(blockersOf(planOf(u"cluster"_s, state)), u"setup.cluster.other"_s);
        QCOMPARE(blockersOf(planOf(u"cluster"_s, state, StageDirection::Undo)), u"setup.nothing"_s);
    }

    void aConfiguredNodeKeepsItsKeyAndFile()
    {
        for (const NodeName &added : {n1, n2}) {
            SetupState state = SetupSample::state("cluster");
            MachineSurvey &survey = state.surveys[added];
            survey.corosyncConf = SetupSample::state("installed").of(added).corosyncConf;
            const QString commands = commandsOf(planOf(u"cluster"_s, state));
            const QString kept = state.spec.peerOf(added).name.text();
            QVERIFY(commands.contains(kept + u"# cat /etc/corosync/authkey"_s));
            QVERIFY(commands.contains(added.text() + u"# systemctl disable"_s));
            QVERIFY(!commands.contains(kept + u"# systemctl disable"_s));
            QVERIFY(!commands.contains(kept + u"# install"_s));
            QVERIFY(!commands.contains(u"corosync-keygen"));
        }
    }

    void theFenceDelayNamesItsNodeWherePacemakerAllowsIt()
    {
        SetupState state = SetupSample::state("cluster");
        QVERIFY(createDeviceStep(state, n1).info.preview.contains(u"value=\"n1:5s\""));
        QVERIFY(!createDeviceStep(state, n2).info.preview.contains(u"pcmk_delay_base"));
        state.surveys[n1].crmMon = PacemakerStatus{.version = u"2.0.5-ba59be7122"_s};
        QVERIFY(createDeviceStep(state, n1).info.preview.contains(u"value=\"5s\""));
    }

    void thePasswordIsRequiredAndNeverShown()
    {
        const SetupState state = SetupSample::state("cluster");
        QCOMPARE(blockersOf(planOf(u"fencing"_s, state)), u"setup.bmc.password"_s);
        const Password password("hunter2");
        const ActionPlan plan
            = planOf(u"fencing"_s, state, StageDirection::Apply, {{n1, password}, {n2, password}});
        QVERIFY(!plan.blocked());
        QVERIFY(!commandsOf(plan).contains(u"hunter2"));
        QVERIFY(!commandsOf(plan).contains(u"--reboot"));
    }

    void aFenceTestRequiresAnIdleNodeAndTypedConfirmation()
    {
        SetupState state = SetupSample::state("fenced");
        setFact(state, n1, "fence-test", {});
        const ActionPlan plan = planOf(u"fencing"_s, state);
        QVERIFY(!plan.blocked());
        QCOMPARE(plan.confirmation.expected, u"n1"_s);
        QCOMPARE(commandsOf(plan).count(u"--reboot"), 1);
        QCOMPARE(plan.pointOfNoReturnStep(), 1); // after the BMCs were proven again

        SetupState busy = state;
        busy.surveys[n1].crmMon->resources
            << PacemakerResource{.id = u"web"_s, .agent = u"ocf:pacemaker:Dummy"_s, .nodes = {n1}};
        QCOMPARE(blockersOf(planOf(u"fencing"_s, busy)), u"setup.fence.busy"_s);
        busy = state;
        setFact(busy, n1, "unmanaged-data", u"yes"_s);
        QCOMPARE(blockersOf(planOf(u"fencing"_s, busy)), u"setup.fence.busy"_s);
        state.surveys[n2].quorum->votes->quorum = 2;
        QCOMPARE(blockersOf(planOf(u"fencing"_s, state)), u"setup.fence.quorum"_s);
    }

    void unsafeFencingChangesAreBlocked()
    {
        SetupState untested = SetupSample::state("fenced");
        setFact(untested, n1, "fence-test", {});
        const auto blockersOfFencing = [](const SetupState &state, StageDirection direction = {}) {
            return blockersOf(planOf(u"fencing"_s, state, direction));
        };
        SetupState state = untested;
        state.surveys[n1].crmMon->nodes[0].name = NodeName(u"n1.example.org"_s);
        QCOMPARE(blockersOfFencing(state), u"setup.fence.name"_s);
        state = untested;
        state.surveys[n2].quorum->nodes[0].votes = 2;
        QCOMPARE(blockersOfFencing(state), u"setup.fence.quorum"_s);
        state = untested;
        state.surveys[n2].facts[u"fences-peer"_s] << u"pdu"_s;
        QVERIFY(planOf(u"fencing"_s, state).steps.empty());
        state = untested;
        state.surveys[n1].crmMon->options.fencing = false;
        state.surveys[n1].crmMon->failures << PacemakerFailure{.task = u"stop"_s};
        QCOMPARE(blockersOfFencing(state), u"setup.fence.failures"_s);
        state.surveys[n1].crmMon.reset();
        QCOMPARE(blockersOfFencing(state, StageDirection::Undo), u"setup.waiting"_s);
    }

    void aBmcMustBelongToItsNode()
    {
        SetupState swapped = SetupSample::state("fenced");
        std::swap(swapped.surveys[n1].facts[u"peer-bmc-guid"_s],
                  swapped.surveys[n2].facts[u"peer-bmc-guid"_s]);
        QCOMPARE(blockersOf(planOf(u"fencing"_s, swapped)), u"setup.bmc.owner"_s);

        SetupState unreadable = SetupSample::state("fenced");
        setFact(unreadable, n1, "own-guid", {});
        QCOMPARE(blockersOf(planOf(u"fencing"_s, unreadable)), u"setup.done"_s);
    }

    void aBmcIsProvenByALocalOrEnteredGuid()
    {
        const QString first = u"000102030405060708090a0b0c0d0e01"_s;
        const QString second = u"000102030405060708090a0b0c0d0e02"_s;
        const QString stranger = u"000102030405060708090a0b0c0d0e03"_s;
        SetupSpec spec = SetupSample::state("bare").spec;
        const auto isProven = [&](const BmcIdentity &ofN1) {
            return checkBmcOwners(spec, {{n1, ofN1}, {n2, {{second}, second}}}).has_value();
        };
        QVERIFY(isProven({{first}, first}));
        QVERIFY(!isProven({{first}, stranger}));
        QVERIFY(!isProven({{second}, second}));
        QVERIFY(!isProven({{}, first}));
        spec.nodes[0].bmcGuid = first;
        QVERIFY(isProven({{}, first}));
    }

    void guidsMatchInAnyByteOrder()
    {
        const QString uuid = u"00112233-4455-6677-8899-aabbccddeeff"_s;
        QVERIFY(isSameGuid(u" 33 22 11 00 55 44 77 66 88 99 aa bb cc dd ee ff\n"_s, uuid));
        QVERIFY(isSameGuid(u"ffeeddccbbaa99887766554433221100"_s, uuid));
        QVERIFY(!isSameGuid(u"11002233445566778899aabbccddeeff"_s, uuid));
        QVERIFY(!isSameGuid(QString(32, u'0'), QString(32, u'0')));
        QVERIFY(!isSameGuid({}, {}));
    }

    void otherFenceDevicesAreLeftAlone()
    {
        SetupState state = SetupSample::state("fenced");
        setFact(state, n1, "device-password_script", {});
        const StageReport report = checkStage(*stageNamed(u"fencing"_s), state);
        QCOMPARE(report.findings.first().id, u"setup.fence.existing"_s);
        QVERIFY(planOf(u"fencing"_s, state).steps.empty());
    }

    void anUnsuitableQuorumServerIsRefused()
    {
        const QString stage = u"quorum-server"_s;
        SetupState state = SetupSample::state("fenced");
        state.spec.quorumAddress = u"198.51.100.2"_s;
        QCOMPARE(blockersOf(planOf(stage, state)), u"setup.quorum.node"_s);
        state = SetupSample::state("fenced");
        state.surveys[qs].qnetdClusters << u"bare"_s;
        QCOMPARE(blockersOf(planOf(stage, state)), u"setup.quorum.name"_s);
        state = SetupSample::state("fenced");
        state.surveys[qs].clockOffset += 1h;
        QCOMPARE(blockersOf(planOf(stage, state)), u"setup.quorum.clock"_s);
        state = SetupSample::state("fenced");
        state.surveys[n2].quorum.reset();
        QCOMPARE(blockersOf(planOf(stage, state)), u"setup.waiting"_s);
    }

    void aReinstalledQuorumServerGetsNewCertificates()
    {
        SetupState state = SetupSample::state("complete");
        for (CorosyncNode &node : state.surveys[n2].quorum->nodes)
            node.qdevice->votes = false;
        setFact(state, qs, "systemd", {});
        const QString restart = commandsOf(planOf(u"quorum-server"_s, state));
        QVERIFY(restart.contains(u"n2# systemctl enable corosync-qdevice"));
        QVERIFY(!restart.contains(u"n1# systemctl") && !restart.contains(u"certutil"));
        setFact(state, qs, "qnetd-ca", u"another"_s);
        const QString renewal = commandsOf(planOf(u"quorum-server"_s, state));
        QVERIFY(renewal.contains(u"qs# corosync-qnetd-certutil -s -n bare"));
        QVERIFY(!renewal.contains(u"qs# systemctl"));
    }
};

BINOME_TEST(TstSetupStages)
#include "tst_setupstages.moc"
