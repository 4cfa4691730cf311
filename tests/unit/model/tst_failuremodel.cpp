// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/powerprobe.h"
#include "core/model/health/verdicts.h"
#include "core/model/prediction/failuremodel.h"
#include "core/model/prediction/nextfailure.h"
#include "tests/testmain.h"
#include "tests/unit/provensample.h"

#include <QTest>

using namespace Core;
using namespace Sample;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace
{
const Failure node1Hangs{FailureKind::Hang, node(1)};
const Failure node1Dark{FailureKind::PowerLoss, node(1)};
const Failure node1CutOff{FailureKind::Network, node(1)};
const Failure node2CutOff{FailureKind::Network, node(2)};
const Failure bmc1Dies{FailureKind::Bmc, node(1)};
const Failure linkCut{FailureKind::ReplicationLink, {}};
const Failure diskLost{FailureKind::QuorumDisk, {}};

AgeOf constantEvidenceAge(std::chrono::milliseconds age)
{
    return [age](const EvidenceRef &) { return std::optional(age); };
}

Verdict verdictOf(const ClusterSnapshot &s)
{
    return healthOf(s, constantEvidenceAge(4s)).nextFailure;
}
QString headline(const ClusterSnapshot &s)
{
    return rendered(verdictOf(s).headline, QLocale::c());
}
QString reason(const ClusterSnapshot &s)
{
    return rendered(verdictOf(s).reason, QLocale::c());
}

Prediction prediction(const ClusterSnapshot &s, const QList<Failure> &failures)
{
    const QList<ReplicationView> copies = replicationOf(s);
    return FailureModel(s, copies).predict(failures);
}

QMap<int, Fate> fates(const Prediction &predictedResult)
{
    QMap<int, Fate> fates;
    for (const GuestFate &guest : predictedResult.guests)
        fates.insert(guest.id, guest.fate);
    return fates;
}

// Both nodes report the state of that copy.
void degrade(ClusterSnapshot &s, int id, int minor, DiskState state)
{
    drbd(s, id, minor).disk = drbd(s, 3 - id, minor).peers[0].disk = state;
}

template <typename T> void forget(Observed<T> &fact)
{
    fact.value.reset();
}
} // namespace

class TstFailureModel : public QObject
{
    Q_OBJECT
private slots:
    void aReadyClusterShowsTheAgeOfItsOldestProof()
    {
        const AgeOf age = [](const EvidenceRef &ref) {
            return std::optional<std::chrono::milliseconds>(powerProbeOf(ref.probe) ? 4min : 1s);
        };
        const Verdict verdict = healthOf(proven(), age).nextFailure;
        QVERIFY(rendered(verdict.headline).startsWith(u"Ready"));
        QCOMPARE(verdict.state, VerdictState::Ok);
        QVERIFY(rendered(verdict.reason, QLocale::c()).startsWith(u"checked 4 min ago"_s));
        QVERIFY(!verdict.evidence.isEmpty());
    }

    void outdatedEvidenceIsIgnored()
    {
        const AgeOf age = [](const EvidenceRef &ref) {
            return std::optional<std::chrono::milliseconds>(powerProbeOf(ref.probe) ? 16min : 1s);
        };
        const Verdict verdict = healthOf(proven(), age).nextFailure;
        QCOMPARE(verdict.state, VerdictState::Unknown);
        QCOMPARE(rendered(verdict.reason, QLocale::c()),
                 u"access from node2 to the BMC of node1 was last tested 16 min ago"_s);
        QCOMPARE(healthOf(proven(), constantEvidenceAge(5min)).nextFailure.state,
                 VerdictState::Unknown);
        QCOMPARE(healthOf(proven()).nextFailure.state, VerdictState::Unknown);
    }

    // A missing fact never results in a green verdict.
    void aMissingFactIsNamed_data()
    {
        QTest::addColumn<std::function<void(Machine &)>>("omit");
        QTest::addColumn<QString>("missing");
        const auto row = [](const char *name, const std::function<void(Machine &)> &omit,
                            const QString &missing) { QTest::newRow(name) << omit << missing; };
        row(
            "quorum", [](Machine &m) { forget(m.quorum); }, u"votes"_s);
        row(
            "members", [](Machine &m) { forget(m.members); }, u"votes"_s);
        row(
            "fence domain", [](Machine &m) { forget(m.fenceDomain); }, u"fence domain"_s);
        row(
            "BMC", [](Machine &m) { m.bmc.clear(); }, u"BMC"_s);
        row(
            "rgmanager", [](Machine &m) { forget(m.ha); }, u"rgmanager"_s);
        row(
            "DRBD", [](Machine &m) { forget(m.drbd); }, u"volume group vg1"_s);
        row(
            "guests", [](Machine &m) { forget(m.running); },
            u"has not reported its running guests"_s);
        row(
            "disks", [](Machine &m) { forget(m.guestStorage); }, u"storage not identified"_s);
        row(
            "volume groups", [](Machine &m) { forget(m.physicalVolumes); }, u"volume group"_s);
        row(
            "bridges", [](Machine &m) { forget(m.interfaces); }, u"bridge vmbr0"_s);
        row(
            "memory", [](Machine &m) { forget(m.capacity); }, u"memory"_s);
        row(
            "configuration", [](Machine &m) { forget(m.configuration); }, u"cluster.conf"_s);
    }
    void aMissingFactIsNamed()
    {
        QFETCH(const std::function<void(Machine &)>, omit);
        QFETCH(const QString, missing);
        ClusterSnapshot s = proven();
        for (const int id : {1, 2})
            omit(s.machines[node(id)]);
        s.configuration.reset();
        s = applied(s, QList<Patch>());
        QCOMPARE(headline(s), u"Unknown"_s);
        QVERIFY2(reason(s).contains(missing), qPrintable(reason(s)));
    }

    void withoutTheQuorumServerAFailureStopsAllGuests()
    {
        ClusterSnapshot s = proven();
        loseThirdVote(s);
        QCOMPARE(verdictOf(s).state, VerdictState::Warning);
        QCOMPARE(headline(s),
                 u"No failover if either node fails: 100, 101 and 102 would stay down"_s);
        QCOMPARE(reason(s), u"node2 loses quorum (votes left: 1, needed: 2)"_s);
    }

    void theVoteOfAnUnreachableQuorumServerIsUnproven()
    {
        ClusterSnapshot s = proven();
        s.machines[NodeName(u"quorum"_s)].contact.state = ContactState::Silent;
        QCOMPARE(headline(s), u"Unknown"_s);
        QCOMPARE(reason(s), u"the quorum server quorum is unreachable"_s);
    }

    void guestsOfANodeThatCannotBeFencedStayDown()
    {
        ClusterSnapshot s = proven();
        s.machines[node(1)].bmc[node(2)].error
            = Error{ErrorKind::Timeout, message("no answer"), {}};
        QCOMPARE(headline(s), u"No failover if node1 fails: 100 and 101 would stay down"_s);
        QVERIFY2(reason(s).startsWith(u"node2 cannot fence node1"_s), qPrintable(reason(s)));
    }

    void aRestartOnStaleDataIsAnError()
    {
        ClusterSnapshot s = proven();
        for (const int id : {1, 2})
            drbd(s, id, 1).peers[0].connection = DrbdConnection::WFConnection;
        QCOMPARE(verdictOf(s).state, VerdictState::Bad);
        QCOMPARE(headline(s),
                 u"Unsafe failover if node1 fails: 100 and 101 would restart with outdated data"_s);
    }

    void unreplicatedDataIsNotReadyEvenWithoutGuests()
    {
        ClusterSnapshot idle = proven();
        for (const int id : {1, 2}) {
            idle.machines[node(id)].running.value->ids.clear();
            idle.machines[node(id)].ha.value->services.clear();
            drbd(idle, id, 1).role = drbd(idle, id, 1).peers[0].role = Role::Secondary;
        }
        QCOMPARE(verdictOf(idle).state, VerdictState::Ok);

        ClusterSnapshot copying = idle;
        drbd(copying, 1, 1).disk = DiskState::Inconsistent;
        QCOMPARE(headline(copying), u"No failover if node2 fails"_s);
        QCOMPARE(logText(verdictOf(copying).reason), u"node1 has no current copy of r1"_s);

        ClusterSnapshot apart = idle;
        for (const int id : {1, 2})
            drbd(apart, id, 1).peers[0].connection = DrbdConnection::WFConnection;
        QCOMPARE(verdictOf(apart).state, VerdictState::Ok); // nothing was written since
        drbd(apart, 1, 1).counters.outOfSync = Bytes{4096};
        QCOMPARE(headline(apart), u"No failover if node1 fails"_s);
        QCOMPARE(logText(verdictOf(apart).reason), u"node2 has no current copy of r1"_s);
        QCOMPARE(verdictOf(apart).state, VerdictState::Warning);
    }

    void aNonHaGuestIsListedWithoutChangingTheVerdict()
    {
        ClusterSnapshot s = proven();
        s.machines[node(2)].running.value->ids << 103;
        for (const int id : {1, 2})
            s.machines[node(id)].guestStorage.value = storageOf({100, 101, 102, 103});
        QVERIFY(headline(s).endsWith(u"(not under HA: 103)"));
        QCOMPARE(verdictOf(s).state, VerdictState::Ok);
    }

    void aPinnedGuestStaysDown_data()
    {
        QTest::addColumn<std::function<void(ClusterSnapshot &)>>("change");
        QTest::addColumn<QString>("why");
        const auto row = [](const char *name, const std::function<void(ClusterSnapshot &)> &change,
                            const QString &why) { QTest::newRow(name) << change << why; };
        const auto files
            = [](ClusterSnapshot &s, const std::function<void(GuestStorage &)> &change) {
                  for (const int id : {1, 2})
                      change(*s.machines[node(id)].guestStorage.value);
              };
        row(
            "frozen",
            [](ClusterSnapshot &s) {
                for (const int id : {1, 2})
                    s.machines[node(id)].ha.value->services[0].frozen = true;
            },
            u"frozen"_s);
        row(
            "an image in its drive",
            [files](ClusterSnapshot &s) {
                files(s, [](GuestStorage &f) {
                    f.disks << GuestDisk{100, u"ide2"_s, u"local"_s, u"iso/rescue.iso"_s, 0};
                });
            },
            u"drive ide2 is on local storage: local:iso/rescue.iso"_s);
        row(
            "a storage that is not given to the other node",
            [files](ClusterSnapshot &s) {
                files(s, [](GuestStorage &f) {
                    f.storages << f.storages.first();
                    f.storages.last().id = f.disks.first().storage = u"here"_s;
                    f.storages.last().nodes = {node(1)};
                });
            },
            u"storage here is not enabled for node2 in storage.cfg"_s);
        row(
            "a bridge of its node",
            [files](ClusterSnapshot &s) {
                files(s, [](GuestStorage &f) { f.settings[100].bridges << u"vmbr1"_s; });
                NetInterface bridge;
                bridge.name = u"vmbr1"_s;
                *s.machines[node(1)].interfaces.value << bridge;
            },
            u"node2 has no bridge vmbr1"_s);
    }
    void aPinnedGuestStaysDown()
    {
        QFETCH(const std::function<void(ClusterSnapshot &)>, change);
        QFETCH(const QString, why);
        ClusterSnapshot s = proven();
        change(s);
        QCOMPARE(headline(s), u"No failover if node1 fails: 100 would stay down"_s);
        QVERIFY2(reason(s).contains(why), qPrintable(reason(s)));
    }

    void tooLittleMemoryIsAWarning()
    {
        ClusterSnapshot s = proven();
        s.machines[node(2)].capacity.value->freeMemory = Bytes{1LL << 30};
        QCOMPARE(verdictOf(s).state, VerdictState::Warning);
        QCOMPARE(reason(s), u"node2 has 1.0 GiB of free memory; 2.0 GiB required"_s);
    }

    void aFailoverIsDescribedStepByStep()
    {
        const Prediction predictedResult = prediction(proven(), {node1Hangs});
        QCOMPARE(predictedResult.state, VerdictState::Ok);
        QCOMPARE(
            fates(predictedResult),
            (QMap<int, Fate>{{100, Fate::Restarts}, {101, Fate::Restarts}, {102, Fate::GoesOn}}));
        QCOMPARE(predictedResult.timeline.first().after, (TimeRange{45'200ms, 56s}));
        QCOMPARE(predictedResult.timeline.last().after, (TimeRange{61'200ms, 120s}));
        for (const Consequence &line : predictedResult.timeline) {
            QVERIFY(!line.rule.isEmpty());
            QVERIFY(!line.evidence.isEmpty());
        }
    }

    void aNodeThatFailsWithItsBmcCannotBeFenced()
    {
        const Prediction predictedResult = prediction(proven(), {node1Dark, bmc1Dies});
        QCOMPARE(predictedResult.state, VerdictState::Warning);
        QCOMPARE(fates(predictedResult)[100], Fate::StaysDown);
        QCOMPARE(fates(predictedResult)[102], Fate::GoesOn);
        QCOMPARE(prediction(proven(), {bmc1Dies}).state, VerdictState::Ok);
    }

    void aNodeWithoutItsNetworkIsFenced()
    {
        const Prediction predictedResult = prediction(proven(), {node1CutOff});
        QCOMPARE(predictedResult.state, VerdictState::Ok);
        QCOMPARE(fates(predictedResult), fates(prediction(proven(), {node1Hangs})));
    }

    void withoutTheirSwitchBothNodesStopTheirHaGuests()
    {
        const Prediction predictedResult = prediction(proven(), {node1CutOff, node2CutOff});
        QCOMPARE(predictedResult.state, VerdictState::Warning);
        QCOMPARE(fates(predictedResult),
                 (QMap<int, Fate>{
                     {100, Fate::StaysDown}, {101, Fate::StaysDown}, {102, Fate::StaysDown}}));
    }

    // With two_node="1" there is no tie-breaker between the partitions.
    void nodesThatBothKeepQuorumFenceEachOther()
    {
        ClusterSnapshot s = proven();
        loseThirdVote(s);
        for (const int id : {1, 2})
            s.machines[node(id)].quorum.value->quorum = 1;
        const Prediction predictedResult = prediction(s, {node1CutOff});
        QCOMPARE(predictedResult.state, VerdictState::Warning);
        QCOMPARE(fates(predictedResult)[100], Fate::Unknown);
        QCOMPARE(prediction(s, {node1Hangs}).state, VerdictState::Ok);
    }

    void clusterConfCanKeepAGuestFromTheOtherNode_data()
    {
        QTest::addColumn<HaGuest>("guest");
        QTest::addColumn<QString>("why"); // empty if the guest restarts
        QTest::newRow("a domain of its node")
            << HaGuest{100, true, QList{node(1)}} << u"its failover domain excludes node2"_s;
        QTest::newRow("a domain of both")
            << HaGuest{100, true, QList{node(1), node(2)}} << QString();
        QTest::newRow("exclusive") << HaGuest{100, true, {}, true}
                                   << u"exclusive: it cannot share a node with pvevm:102"_s;
        QTest::newRow("beside an exclusive one")
            << HaGuest{102, true, {}, true} << u"exclusive: it cannot share a node with"_s;
    }
    void clusterConfCanKeepAGuestFromTheOtherNode()
    {
        QFETCH(const HaGuest, guest);
        QFETCH(const QString, why);
        ClusterSnapshot s = proven();
        QList<HaGuest> &guests = s.machines[node(1)].configuration.value->haGuests;
        guests.removeIf([&](const HaGuest &one) { return one.vmid == guest.vmid; });
        guests << guest;
        s = applied(s, QList<Patch>());
        const Prediction predictedResult = prediction(s, {node1Hangs});
        QCOMPARE(fates(predictedResult)[100], why.isEmpty() ? Fate::Restarts : Fate::StaysDown);
        QVERIFY2(why.isEmpty()
                     || rendered(predictedResult.guests.first().why, QLocale::c()).startsWith(why),
                 qPrintable(rendered(predictedResult.guests.first().why, QLocale::c())));
    }

    void harmfulPairsOfSurvivableFailuresAreReported()
    {
        QStringList predictedResult;
        const auto pairsOf = [](const ClusterSnapshot &now) {
            const QList<ReplicationView> copies = replicationOf(now);
            return harmfulFailurePairs(predictSingleFailures(now, copies), now, copies);
        };
        for (const Prediction &pair : pairsOf(proven()))
            predictedResult << rendered(failureSequenceText(pair.failures), QLocale::c()) + u": "_s
                    + rendered(outcomeSummary(pair), QLocale::c());
        QCOMPARE(
            predictedResult,
            QStringList({
                u"first the replication link, then node1: 100 and 101 would restart with outdated data"_s,
                u"first the replication link, then node2: 102 would restart with outdated data"_s,
                u"first the quorum server, then node1: 100, 101 and 102 would stay down"_s,
                u"first the quorum server, then node2: 100, 101 and 102 would stay down"_s,
                u"first the BMC of node1, then node1: 100 and 101 would stay down"_s,
                u"first the BMC of node2, then node2: 102 would stay down"_s,
            }));
        ClusterSnapshot s = proven();
        loseThirdVote(s); // a single failure now stops the guests
        QVERIFY(pairsOf(s).isEmpty());
    }

    void quorumDiskLossLeavesNoRedundancy()
    {
        QCOMPARE(prediction(proven(), {diskLost}).state, VerdictState::Ok);
        const Prediction both = prediction(proven(), {diskLost, node1Hangs});
        QCOMPARE(both.state, VerdictState::Warning);
        QCOMPARE(fates(both)[102], Fate::StaysDown);
    }

    void aLinkFailureLosesDataOnlyIfBothNodesWrite()
    {
        ClusterSnapshot s = proven();
        QVERIFY(prediction(s, {linkCut}).designRisk);
        s.machines[node(1)].running.value->ids = {100};
        s.machines[node(2)].running.value->ids = {101, 102}; // 101 is off its home node
        QVERIFY(!prediction(s, {linkCut}).designRisk);
        QCOMPARE(prediction(s, {linkCut}).state, VerdictState::Warning);
    }

    // In the sample, 100 and 101 run on node1 from r1, and 102 runs on node2 from r2.
    void aGuestWithoutALocalCopyStopsWithThePeerOrTheLink_data()
    {
        QTest::addColumn<ClusterSnapshot>("s");
        QTest::addColumn<int>("id");
        for (const DiskState state : {DiskState::Diskless, DiskState::Failed,
                                      DiskState::Inconsistent, DiskState::Outdated}) {
            for (const int id : {1, 2}) {
                for (const QString &also : {u"nothing"_s, u"the other disk"_s, u"the vote"_s}) {
                    ClusterSnapshot s = proven();
                    degrade(s, id, id, state);
                    for (const int reporter : {1, 2}) // rgmanager stops no guest outside HA
                        s.machines[node(reporter)].ha.value->services.removeLast();
                    if (also == u"the other disk")
                        degrade(s, 3 - id, 3 - id, state);
                    if (also == u"the vote")
                        loseThirdVote(s);
                    QTest::addRow("%d on node%d, and %s", int(state), id, qPrintable(also))
                        << s << id;
                }
            }
        }
    }
    void aGuestWithoutALocalCopyStopsWithThePeerOrTheLink()
    {
        QFETCH(const ClusterSnapshot, s);
        QFETCH(const int, id);
        const NodeName peer = node(3 - id);
        const int guest = id == 1 ? 100 : 102;
        for (const QList<Failure> &failures :
             {QList<Failure>{{FailureKind::Hang, peer}},
              {{FailureKind::PowerLoss, peer}},
              {{FailureKind::PowerLoss, peer}, {FailureKind::Bmc, peer}},
              {{FailureKind::Hang, peer}, diskLost},
              {linkCut},
              {linkCut, diskLost}}) {
            const Prediction predicted = prediction(s, failures);
            QVERIFY2(fates(predicted)[guest] == Fate::StaysDown,
                     qPrintable(logText(sentenceOf(failures))));
            QVERIFY(!predicted.designRisk);
        }
        QCOMPARE(fates(prediction(s, {{FailureKind::Bmc, peer}}))[guest], Fate::GoesOn);
    }

    void aGuestOnTheGoodCopyNeedsNeitherThePeerNorTheLink()
    {
        ClusterSnapshot s = proven();
        degrade(s, 1, 2, DiskState::Diskless);
        degrade(s, 2, 1, DiskState::Diskless);
        QCOMPARE(fates(prediction(s, {node1Hangs}))[102], Fate::GoesOn);
        const Prediction cut = prediction(s, {linkCut});
        QCOMPARE(fates(cut).values(), QList<Fate>(3, Fate::GoesOn));
        QCOMPARE(cut.state, VerdictState::Ok); // a single copy cannot diverge
    }

    void aGuestOnAnUnknownResourceMayLoseItsDisk()
    {
        ClusterSnapshot s = proven();
        degrade(s, 2, 2, DiskState::Diskless);
        for (const int id : {1, 2})
            forget(s.machines[node(id)].physicalVolumes);
        QCOMPARE(fates(prediction(s, {node1Hangs}))[102], Fate::Unknown);
    }

    void theHeadlineDeniesNoFailoverThatWouldWork()
    {
        ClusterSnapshot s = proven();
        degrade(s, 2, 2, DiskState::Diskless);
        QCOMPARE(fates(prediction(s, {node1Hangs}))[100], Fate::Restarts);
        QCOMPARE(headline(s), u"At risk if node1 fails: 102 would stay down"_s);
        QCOMPARE(reason(s), u"102: the only current copy of r2 is on node1"_s);
    }

    void theHeadlineNamesNoSingleNodeIfBothMatter()
    {
        ClusterSnapshot s = proven();
        degrade(s, 1, 1, DiskState::Diskless);
        degrade(s, 2, 2, DiskState::Diskless);
        QCOMPARE(headline(s), u"At risk if either node fails"_s);
        QCOMPARE(reason(s),
                 u"102: the only current copy of r2 is on node1; "
                 "100, 101: the only current copy of r1 is on node2"_s);

        s = proven();
        for (const int id : {1, 2}) {
            drbd(s, id, 1).peers[0].connection = DrbdConnection::WFConnection;
            drbd(s, id, 2).peers[0].connection = DrbdConnection::WFConnection;
        }
        QCOMPARE(headline(s), u"Unsafe failover if either node fails"_s);
    }

    void eachLostDiskExplainsItsOwnRisk()
    {
        ClusterSnapshot s = proven();
        for (const int id : {1, 2}) {
            degrade(s, id, id, DiskState::Diskless);
            for (const int minor : {1, 2}) // each resource has its own line of /proc/drbd
                drbd(s, id, minor).lines = {minor, minor};
        }
        QMap<QString, QString> causes;
        for (const Problem &problem : healthOf(s, constantEvidenceAge(4s)).problems)
            causes.insert(problem.id(), problem.explainedBy);
        QVERIFY2(causes[u"failover.blocked:node1"_s].contains(u":r2"),
                 qPrintable(causes[u"failover.blocked:node1"_s]));
        QVERIFY(causes[u"failover.blocked:node2"_s].contains(u":r1"));
    }

    void anExistingFailureIsNotPredictedAgain()
    {
        ClusterSnapshot s = proven();
        silence(s, 2);
        QCOMPARE(headline(s), u"Unknown"_s);
        s.machines[node(1)].members.value->last().state = MemberState::Dead;
        QCOMPARE(verdictOf(s).state, VerdictState::Warning);
        QCOMPARE(reason(s), u"node2 is already down, so no node can take over"_s);
    }

    void onlyTwoNodeClustersArePredicted()
    {
        ClusterSnapshot s = proven();
        s.machines.insert(node(3), machine(3));
        QCOMPARE(verdictOf(s).state, VerdictState::Unknown);
        s.machines.remove(node(3));
        s.machines.remove(node(2));
        QCOMPARE(verdictOf(s).state, VerdictState::Unknown);
        QCOMPARE(verdictOf(ClusterSnapshot()).state, VerdictState::Unknown);
    }
};

BINOME_TEST(TstFailureModel)
#include "tst_failuremodel.moc"
