// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/nodedeparture.h"
#include "core/model/health/statusfindings.h"
#include "core/model/prediction/clusterkind.h"
#include "core/model/prediction/designrisks.h"
#include "core/model/prediction/failuremodel.h"
#include "tests/testmain.h"
#include "tests/unit/pacemakerpair.h"

using namespace Core;
using namespace PacemakerPair;
using namespace Qt::StringLiterals;

namespace
{
Prediction predictPacemakerFailure(const ClusterSnapshot &snapshot,
                                   const QList<Failure> &failures = {{FailureKind::Hang, n1}})
{
    return FailureModel(snapshot, {}).predict(failures);
}

GuestFate fateOf(const QString &name, const Prediction &prediction)
{
    const GuestFate *found = firstWith(prediction.guests, &GuestFate::name, name);
    return found ? *found : GuestFate{.fate = Fate::Unknown};
}

Requirement fencingOfN1(const ClusterSnapshot &snapshot,
                        const QList<Failure> &failures = {{FailureKind::Hang, n1}})
{
    return fateOf(u"app"_s, predictPacemakerFailure(snapshot, failures))
        .requirements.value(int(RequirementKind::Fencing));
}

const QByteArray hostListOfN1 = "<nvpair name=\"pcmk_host_list\" value=\"n1\"";

Outputs withTwoNodeQuorum(Outputs outputs)
{
    for (const NodeName &node : {n1, n2})
        outputs.byNode[node][u"corosync-quorum"_s]
            = "Nodes: 2\nNode ID: " + node.text().right(1).toLatin1()
            + "\nQuorate: Yes\nExpected votes: 2\nHighest expected: 2\nTotal votes: 2\nQuorum: 1\n"
              "Flags: 2Node Quorate WaitForAll\n    Nodeid Votes Name\n1 1 n1\n2 1 n2\n";
    return outputs;
}

// Each node has one of the two expected votes.
Outputs withoutThirdVote(const QByteArray &flags)
{
    return withTwoNodeQuorum(Outputs()).replace("Quorum: 1\nFlags: 2Node Quorate WaitForAll",
                                                "Quorum: 2\nFlags: Quorate " + flags);
}

bool losesQuorum(const Prediction &prediction)
{
    return firstWith(prediction.timeline, &Consequence::turn, Turn::LosesQuorum);
}
} // namespace

class TstPacemakerPrediction : public QObject
{
    Q_OBJECT
private slots:
    void aJoiningNodeDoesNotReportItsPeerAsLost()
    {
        Outputs outputs;
        outputs.byNode[n2][u"crm-mon"_s].replace(R"( online="true")", R"( online="false")");
        const ClusterSnapshot snapshot = outputs.snapshot();
        QVERIFY(!hasLeftCluster(snapshot.machines.value(n1), snapshot));
    }

    void aHealthyPairMeetsEveryRequirement()
    {
        const ClusterSnapshot snapshot = Outputs().snapshot();
        QCOMPARE(freshHealth(snapshot).nextFailure.state, VerdictState::Ok);
        const GuestFate app = fateOf(u"app"_s, predictPacemakerFailure(snapshot));
        QCOMPARE(app.fate, Fate::Restarts);
        QCOMPARE(app.requirements.size(), int(RequirementKind::Memory) + 1);
        for (const Requirement &requirement : app.requirements) {
            QVERIFY2(requirement.state == RequirementState::Met, word(requirement.kind));
            QVERIFY2(!requirement.text.isEmpty(), word(requirement.kind));
        }
    }

    void thePromotedRoleIsAGuest()
    {
        const ClusterSnapshot snapshot = Outputs().snapshot();
        const QList<GuestView> guests = guestsOf(snapshot);
        const GuestView *role = firstWith(guests, &GuestView::name, VmName(u"db-clone"_s));
        QVERIFY(role);
        QCOMPARE(role->hosts, QList<NodeName>{n1});
        QCOMPARE(fateOf(u"db-clone"_s, predictPacemakerFailure(snapshot)).to, n2);
    }

    void aFailedResourceOnTheSurvivorIsNotBlamedOnTheFailover()
    {
        const QByteArray web
            = R"(<resource id="web" resource_agent="ocf:pacemaker:Dummy" role="Started" active="true" orphaned="false" )";
        Outputs outputs;
        outputs.replace(web + R"(blocked="false" managed="true" failed="false")",
                        web + R"(blocked="true" managed="false" failed="true")");
        QCOMPARE(fateOf(u"web"_s, predictPacemakerFailure(outputs.snapshot())).fate, Fate::GoesOn);
    }

    void losingTheLastWorkingInstanceOfACloneIsNotGreen()
    {
        const QByteArray promoted = R"(role="Promoted" active="true" orphaned="false" )";
        Outputs outputs;
        outputs.replace(promoted + R"(blocked="false" managed="true" failed="false")",
                        promoted + R"(blocked="true" managed="false" failed="true")");
        QCOMPARE(predictPacemakerFailure(outputs.snapshot(), {{FailureKind::Hang, n2}}).state,
                 VerdictState::Warning);
    }

    void aDependentOnTheSurvivorRestartsToo()
    {
        QCOMPARE(fateOf(u"web"_s, predictPacemakerFailure(Outputs().snapshot())).fate,
                 Fate::Restarts);
    }

    void theSchedulerDecidesWhichResourcesStayDown()
    {
        const Prediction loss = predictPacemakerFailure(Outputs(u"restricted"_s).snapshot());
        QCOMPARE(loss.state, VerdictState::Warning);
        for (const QString &name :
             {u"nfs-fs"_s, u"nfs-ip"_s, u"db-clone"_s, u"db-ip"_s, u"app"_s, u"web"_s})
            QVERIFY2(fateOf(name, loss).fate == Fate::StaysDown, qPrintable(name));
        QVERIFY(logText(fateOf(u"nfs-ip"_s, loss).why).endsWith(u"nfs-not-n2"));
        QVERIFY(logText(fateOf(u"db-clone"_s, loss).why).contains(u"drbd-fence-by-handler"));
    }

    void aMissingOrOutdatedSimulationIsNeverGreen()
    {
        Outputs missing;
        missing.byNode[n2].remove(u"pacemaker-simulation"_s);
        QCOMPARE(freshHealth(missing.snapshot()).nextFailure.state, VerdictState::Unknown);

        Outputs outdated;
        outdated.byNode[n2][u"crm-mon"_s] = captured(u"restricted.crm-mon"_s);
        const Prediction loss = predictPacemakerFailure(outdated.snapshot());
        QCOMPARE(fateOf(u"app"_s, loss).fate, Fate::Unknown);
        // The ban is known even without a simulation.
        QCOMPARE(fateOf(u"nfs-fs"_s, loss).fate, Fate::StaysDown);
    }

    void aPingRuleMovesOnlyItsOwnResources()
    {
        ClusterSnapshot snapshot = Outputs().snapshot();
        ProbeResult links
            = Testing::answer(u"corosync-links"_s,
                              "Local node ID 1, transport knet\nnodeid: 2 reachable\n"
                              "   LINK: 0 udp (10.0.0.1->10.0.0.2) enabled connected mtu: 1397\n"
                              "   LINK: 1 udp (10.1.0.1->10.1.0.2) enabled connected mtu: 1397\n");
        links.machine = n1;
        snapshot = applied(snapshot, Testing::patchOf(links));
        const Prediction loss = predictPacemakerFailure(snapshot, {{FailureKind::Network, n1}});
        QCOMPARE(fateOf(u"nfs-ip"_s, loss).to, n2);
        QCOMPARE(fateOf(u"app"_s, loss).fate, Fate::GoesOn);
        QVERIFY(loss.designRisk); // app runs but is unreachable
        QCOMPARE(freshHealth(snapshot).nextFailure.state, VerdictState::Ok);
    }

    void fencingRequiresADeviceRegisteredWithTheFencer()
    {
        const ClusterSnapshot snapshot
            = Outputs().replace("fence-n1\n1 fence device", "0 fence devices").snapshot();
        QCOMPARE(logText(fencingOfN1(snapshot).text), u"n2 has no fence device for n1"_s);
        QCOMPARE(fateOf(u"app"_s, predictPacemakerFailure(snapshot)).fate, Fate::StaysDown);
    }

    void withoutTheFencerTheHostListDecides()
    {
        Outputs outputs;
        outputs.replace("== eligible", "== unanswered");
        QCOMPARE(fencingOfN1(outputs.snapshot()).state, RequirementState::Met);
        outputs.replace(hostListOfN1, "<nvpair name=\"pcmk_host_list\" value=\"n1.example.org\"");
        QCOMPARE(fencingOfN1(outputs.snapshot()).state, RequirementState::NotMet);
    }

    void aDeviceWithTheSurvivorsBmcIsRefused()
    {
        ClusterSnapshot byProfile = Outputs().snapshot();
        byProfile.machines[n2].bmcEndpoint = {u"n1-bmc"_s, {}};
        QCOMPARE(fencingOfN1(byProfile).state, RequirementState::NotMet);
        byProfile.machines[n2].bmcEndpoint.port = 6230;
        QCOMPARE(fencingOfN1(byProfile).state, RequirementState::Met);

        Outputs inBand;
        inBand.byNode[n2][u"pacemaker-fencer"_s] += "== bmc\nn1-bmc\n";
        QCOMPARE(fencingOfN1(inBand.snapshot()).state, RequirementState::NotMet);
    }

    void aLevelNeedsAllItsDevices()
    {
        const auto withLevel = [](const QByteArray &devices) {
            return Outputs()
                .replace("== eligible",
                         "<fencing-level id=\"l\" target=\"n1\" index=\"1\" devices=\"" + devices
                             + "\"/>\n== eligible")
                .snapshot();
        };
        QCOMPARE(fencingOfN1(withLevel("fence-n1")).state, RequirementState::Met);
        QCOMPARE(fencingOfN1(withLevel("fence-n1,pdu")).state, RequirementState::NotMet);
    }

    void aWatchdogCoversTheLossOfTheBmc()
    {
        const QList<Failure> mains{{FailureKind::PowerLoss, n1}, {FailureKind::Bmc, n1}};
        Outputs outputs;
        QCOMPARE(fencingOfN1(outputs.snapshot(), mains).state, RequirementState::NotMet);
        QCOMPARE(openRiskCount(freshHealth(outputs.snapshot()).designRisks), 2);
        outputs.replace("name=\"have-watchdog\" value=\"false\"/>",
                        "name=\"have-watchdog\" value=\"true\"/>\n<nvpair "
                        "name=\"stonith-watchdog-timeout\" value=\"10s\"/>");
        for (auto &probes : outputs.byNode)
            probes[u"sbd"_s] = "running\nwatchdog 5\n";
        QCOMPARE(fencingOfN1(outputs.snapshot(), mains).state, RequirementState::Met);
        QCOMPARE(openRiskCount(freshHealth(outputs.snapshot()).designRisks), 0);
    }

    void aFenceFailureIsReportedUntilAFenceSucceeds()
    {
        const auto event = [](const QByteArray &status, const QByteArray &day) -> QByteArray {
            return "<fence_event action=\"reboot\" target=\"n1\" status=\"" + status
                + "\" completed=\"2026-01-" + day + " 10:00:00Z\"/>";
        };
        const auto withHistory = [](const QByteArray &events) {
            return Outputs()
                .replace("<status code",
                         "<fence_history>" + events + "</fence_history><status code")
                .snapshot();
        };
        const ClusterSnapshot failed = withHistory(event("success", "10") + event("failed", "11"));
        QCOMPARE(fencingOfN1(failed).state, RequirementState::NotMet);
        QVERIFY(!findingText(statusFindingsOf(failed), "pacemaker.fencefailed").isEmpty());
        QCOMPARE(fencingOfN1(withHistory(event("failed", "11") + event("success", "12"))).state,
                 RequirementState::Met);
    }

    void aDeviceThatRecoveredStillFences()
    {
        const ClusterSnapshot snapshot
            = Outputs()
                  .replace("<status code",
                           "<failures><failure op_key=\"fence-n1_monitor_60000\" node=\"n2\" "
                           "task=\"monitor\"/></failures><status code")
                  .snapshot();
        QCOMPARE(freshHealth(snapshot).nextFailure.state, VerdictState::Ok);
        QVERIFY(findingText(statusFindingsOf(snapshot), "pacemaker.fencedevice")
                    .endsWith(u"has recovered"));
    }

    void withoutStonithGuestsRestartUnfenced()
    {
        const ClusterSnapshot snapshot
            = Outputs().replace("stonith-enabled=\"true\"", "stonith-enabled=\"false\"").snapshot();
        QCOMPARE(fateOf(u"app"_s, predictPacemakerFailure(snapshot)).fate, Fate::Restarts);
        QCOMPARE(freshHealth(snapshot).nextFailure.state, VerdictState::Warning);
    }

    void stopAllResourcesIsNamedInTheNextStep()
    {
        const Health health = freshHealth(
            Outputs()
                .replace("stop-all-resources=\"false\"", "stop-all-resources=\"true\"")
                .snapshot());
        const Problem *stopped
            = firstWith(health.problems, &Problem::kind, ProblemKind::ClusterStopped);
        QVERIFY(stopped && logText(stopped->nextStep).contains(u"stop-all-resources"));
        QCOMPARE(health.nextFailure.state, VerdictState::Warning);
    }

    void aDelayDecidesTheFenceRace()
    {
        const QList<Failure> cut{{FailureKind::Network, n2}};
        Outputs outputs = withTwoNodeQuorum(Outputs());
        QVERIFY(predictPacemakerFailure(outputs.snapshot(), cut).designRisk);
        outputs.replace(hostListOfN1,
                        "<nvpair name=\"pcmk_delay_base\" value=\"15s\"/>\n" + hostListOfN1);
        const Prediction decided = predictPacemakerFailure(outputs.snapshot(), cut);
        QCOMPARE(decided.state, VerdictState::Ok);
        QCOMPARE(fateOf(u"web"_s, decided).to, n1);
        QCOMPARE(fateOf(u"app"_s, decided).fate, Fate::GoesOn);
    }

    void powerWaitLengthensTheOutageButDecidesNoRace()
    {
        using namespace std::chrono_literals;
        const auto with = [](const QByteArray &parameters) {
            return withTwoNodeQuorum(Outputs())
                .replace(hostListOfN1, parameters + hostListOfN1)
                .snapshot();
        };
        const auto fencing = [](const ClusterSnapshot &snapshot) {
            return kindOf(snapshot).times(n1, snapshot).value().fenced;
        };
        const QByteArray wait = "<nvpair name=\"power_wait\" value=\"10\"/>\n";
        const QByteArray off = "<nvpair name=\"pcmk_reboot_action\" value=\"off\"/>\n";
        const TimeRange usual = fencing(with({}));
        QVERIFY(fencing(with(wait)) == (usual + TimeRange{8s, 16s}));
        QVERIFY(fencing(with(wait + off)) == (usual + TimeRange{0s, 8s}));
        QVERIFY(predictPacemakerFailure(with(wait), {{FailureKind::Network, n2}}).designRisk);
    }

    void transitionDelayLengthensTheOutage()
    {
        using namespace std::chrono_literals;
        const QByteArray option = "name=\"have-watchdog\" value=\"false\"/>\n";
        const auto outage = [&option](const QByteArray &more) {
            const ClusterSnapshot snapshot = Outputs().replace(option, option + more).snapshot();
            const FailoverTimes times = kindOf(snapshot).times(n1, snapshot).value();
            return times.noticed + times.fenced + times.booted;
        };
        QVERIFY(outage("<nvpair name=\"transition-delay\" value=\"20s\"/>\n")
                == (outage({}) + TimeRange{20s, 60s}));
    }

    void waitForAllPreventsATakeover()
    {
        Outputs outputs = withTwoNodeQuorum(Outputs());
        outputs.byNode[n2][u"corosync-quorum"_s]
            .replace("Quorate: Yes", "Quorate: No")
            .replace(" Quorate ", " ");
        QCOMPARE(fateOf(u"app"_s, predictPacemakerFailure(outputs.snapshot())).fate,
                 Fate::StaysDown);
    }

    void theServiceVerdictCoversClonesAndFailedResources_data()
    {
        QTest::addColumn<QByteArray>("resources");
        QTest::addColumn<QString>("headline");
        const auto clone = [](const QByteArray &kind, const QByteArray &copy) -> QByteArray {
            return "<clone id=\"db-clone\" multi_state=\"" + kind + "\"><resource id=\"db\" " + copy
                + "</resource></clone>";
        };
        const QByteArray onN1 = "active=\"true\"><node name=\"n1\"/>";
        QTest::newRow("none promoted") << clone("true", "role=\"Unpromoted\" " + onN1)
                                       << u"Resource db-clone is not running"_s;
        QTest::newRow("clone stopped")
            << clone("false", "role=\"Stopped\">") << u"Stopped on every node: db-clone"_s;
        QTest::newRow("blocked") << QByteArray("<resource id=\"db\" role=\"Started\" "
                                               "failed=\"true\" blocked=\"true\" managed=\"false\" "
                                               + onN1 + "</resource>")
                                 << u"db has failed on n1"_s;
    }
    void theServiceVerdictCoversClonesAndFailedResources()
    {
        QFETCH(const QByteArray, resources);
        QFETCH(const QString, headline);
        Outputs outputs;
        for (const NodeName &node : {n1, n2}) {
            QByteArray &xml = outputs.byNode[node][u"crm-mon"_s];
            xml = xml.left(xml.indexOf("<resources>")) + "<resources>" + resources
                + "</resources></pacemaker-result>";
        }
        const Verdict service = freshHealth(outputs.snapshot()).service;
        QCOMPARE(service.state, VerdictState::Bad);
        QCOMPARE(logText(service.headline), headline);
    }

    void theLowestNodeIdWinsATie()
    {
        ClusterSnapshot snapshot = withoutThirdVote("AutoTieBreaker").snapshot();
        const QList<Failure> lossOfN2{{FailureKind::Hang, n2}};
        QVERIFY(losesQuorum(predictPacemakerFailure(snapshot)));
        QCOMPARE(logText(predictPacemakerFailure(snapshot, lossOfN2).timeline.value(0).text),
                 u"n1 keeps quorum as the tie breaker"_s);
        snapshot.machines[n1].configuration.value.value().unchecked
            << UncheckedSetting{.key = u"auto_tie_breaker_node"_s};
        QCOMPARE(predictPacemakerFailure(snapshot, lossOfN2).timeline.value(0).state,
                 VerdictState::Unknown);
        QVERIFY(losesQuorum(
            predictPacemakerFailure(withoutThirdVote("LastManStanding").snapshot(), lossOfN2)));
    }

    void aFrozenSurvivorKeepsItsResourcesAndStartsNoOthers()
    {
        const Prediction loss = predictPacemakerFailure(
            withoutThirdVote("")
                .replace(R"(no-quorum-policy="stop")", R"(no-quorum-policy="freeze")")
                .snapshot());
        QCOMPARE(fateOf(u"app"_s, loss).fate, Fate::StaysDown);
        QCOMPARE(fateOf(u"web"_s, loss).fate, Fate::GoesOn);
    }

    void failedActionsAndFailCountsAreFindings()
    {
        const QList<Finding> findings = statusFindingsOf(Outputs(u"start-failed"_s).snapshot());
        QVERIFY(findingText(findings, "pacemaker.failedaction")
                    .startsWith(u"Failed action: start of fragile on n2"));
        QVERIFY(
            findingText(findings, "pacemaker.failcount").contains(u"migration-threshold on n2"));
    }

    void theDataVerdictIsUnknownWhileNoNodeIsReachable()
    {
        ClusterSnapshot snapshot = Outputs().snapshot();
        for (Machine &machine : snapshot.machines)
            machine.contact.state = ContactState::Lost;
        QCOMPARE(freshHealth(snapshot).data.state, VerdictState::Unknown);
    }

    void theDataVerdictDoesNotApplyWithoutReplication()
    {
        ClusterSnapshot snapshot = Outputs().snapshot();
        QVERIFY(!freshHealth(snapshot).data.applies);
        snapshot.machines[n2].providers << u"drbd8"_s; // the DRBD configuration was not read yet
        QCOMPARE(freshHealth(snapshot).data.state, VerdictState::Unknown);
    }
};

BINOME_TEST(TstPacemakerPrediction)
#include "tst_pacemakerprediction.moc"
