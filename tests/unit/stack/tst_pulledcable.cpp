// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/verbs/endstate.h"
#include "core/model/prediction/failuremodel.h"
#include "tests/testmain.h"
#include "tests/unit/cablepair.h"

#include <QRegularExpression>
#include <QTest>

using namespace Core;
using namespace CablePair;
using namespace PacemakerPair;
using namespace Qt::StringLiterals;

namespace
{
QString findingLinesOf(VerbKind kind, const NodeName &node, const ClusterSnapshot &snapshot)
{
    const QString guest = node == n1 ? u"vm2"_s : u"vm1"_s;
    const Verb request{.kind = kind,
                       .node = node,
                       .target = peerOf(snapshot, node),
                       .vmid = idFromGuestName(guest),
                       .resource = ResourceName(guest)};
    QString lines;
    for (const Finding &finding : planVerb(request, snapshot).findings)
        lines += finding.id + u": "_s + logText(finding.text) + u'\n';
    return lines;
}

QString timelineLinesOf(const Failure &failure, const ClusterSnapshot &snapshot)
{
    const QList<ReplicationView> replication = replicationOf(snapshot);
    QString lines;
    for (const Consequence &entry : FailureModel(snapshot, replication).predict({failure}).timeline)
        lines += logText(entry.text) + u'\n';
    return lines;
}

// The only true statements about the copies after the cable was pulled.
QStringList trueCopyFindings()
{
    return QString::fromLatin1(
               forEachGuest(
                   "copy.apart: GUEST is disconnected. The current data is only on HOST\n"
                   "copy.apart: Guests that use GUEST cannot start on PEER until it has "
                   "resynced. The current data is only on HOST\n"
                   "drill.foretold: The cluster may not survive this test: GUEST: the current data "
                   "is only on HOST; DRBD's constraint must stay until PEER has resynced\n"
                   "copy.banned: GUEST cannot start on PEER until GUEST has resynced. The "
                   "current data is only on HOST\n"))
        .split(u'\n');
}
} // namespace

class TstPulledCable : public QObject
{
    Q_OBJECT
private slots:
    void everyPlanNamesTheRightCopy()
    {
        const ClusterSnapshot snapshot = outputsWith(Cable::Pulled).snapshot();
        const QRegularExpression aboutCopies(u"^copy\\.|outdated|newer|only on|discard the"_s);
        for (const VerbEntry &entry : allVerbs()) {
            for (const NodeName &node : {n1, n2}) {
                const QString lines = findingLinesOf(entry.kind, node, snapshot);
                for (const QString &line : lines.split(u'\n').filter(aboutCopies))
                    QVERIFY2(trueCopyFindings().contains(line),
                             qPrintable(QString::fromLatin1(entry.word) + u' ' + line));
            }
        }
    }

    void plansThatStopAGuestsNodeSayThatItStaysDown()
    {
        const ClusterSnapshot snapshot = outputsWith(Cable::Pulled).snapshot();
        for (const VerbKind kind :
             {VerbKind::Fence, VerbKind::PowerOff, VerbKind::StopBoth, VerbKind::Maintenance,
              VerbKind::RebootNode, VerbKind::Migrate}) {
            QVERIFY2(findingLinesOf(kind, n2, snapshot).contains(u"vm1 cannot start on n1"),
                     entryOf(kind).word);
            QVERIFY2(findingLinesOf(kind, n1, snapshot).contains(u"vm2 cannot start on n2"),
                     entryOf(kind).word);
        }
    }

    void withoutTheConstraintAStartOnOldDataIsPossible()
    {
        const ClusterSnapshot snapshot
            = outputsWith(Cable::Pulled).replace("handler-vm1-", "handler-vm1-other-").snapshot();
        const QString lines = findingLinesOf(VerbKind::Fence, n2, snapshot);
        QVERIFY2(lines.contains(u"vm1 would start on n1, and lose the writes that only n2"),
                 qPrintable(lines));
    }

    void theDataProblemAsksOnlyForTheLink()
    {
        const Health health = freshHealth(outputsWith(Cable::Pulled).snapshot());
        QCOMPARE(health.data.state, VerdictState::Warning);
        QCOMPARE(logText(health.data.headline),
                 u"vm1: link down, current data on n2 · vm2: link down, current data on n1"_s);
        const Problem *second
            = firstWith(health.problems, &Problem::id, u"replication.interrupted:vm2"_s);
        QVERIFY(second);
        QCOMPARE(logText(second->title), u"vm2: link down, current data on n1"_s);
        QVERIFY(logText(second->consequence).contains(u"keep DRBD's constraint"));
        QVERIFY(logText(second->nextStep).contains(u"resyncs automatically"));
        QCOMPARE(logText(health.nextFailure.headline), u"No failover if either node fails"_s);
        QCOMPARE(
            logText(health.nextFailure.reason),
            u"vm2: the current data is only on n1; DRBD's constraint must stay until n2 has "
            u"resynced; "
            "vm1: the current data is only on n2; DRBD's constraint must stay until n1 has resynced"_s);
    }

    void aSuspendedPrimaryDoesNotDiverge()
    {
        Outputs outputs = outputsWith(Cable::Pulled);
        outputs.replace("ro:Secondary", "ro:Primary");
        QCOMPARE(replicationOf(outputs.snapshot()).first().copies.newer, n2);
        QCOMPARE(freshHealth(outputs.snapshot()).data.state, VerdictState::Warning);
        outputs.replace("C s-----", "C r-----");
        QCOMPARE(replicationOf(outputs.snapshot()).first().copies.order, CopyOrder::Diverged);
        QCOMPARE(freshHealth(outputs.snapshot()).data.state, VerdictState::Bad);
    }

    void aBannedCopyWithItsOwnWritesHasDiverged()
    {
        const ClusterSnapshot snapshot
            = outputsWith(Cable::Pulled).replace("oos:0", "oos:4").snapshot();
        QCOMPARE(replicationOf(snapshot).first().copies.order, CopyOrder::Diverged);
    }

    void withOneReportOnlyTheConstraintProvesTheOlderCopy()
    {
        Outputs outputs = outputsWith(Cable::Pulled);
        outputs.byNode[n2].clear();
        QVERIFY(replicationOf(outputs.snapshot()).first().copies.isBannedOn(n1));
        outputs.replace("drbd-fence-by-handler", "other");
        QCOMPARE(replicationOf(outputs.snapshot()).first().copies.order, CopyOrder::Unknown);
    }

    void aResyncTargetIsNotCalledDisconnected()
    {
        Outputs outputs = outputsWith(Cable::Connected);
        outputs.byNode[n1][u"drbd"_s]
            .replace("Connected", "SyncTarget")
            .replace("ds:UpToDate", "ds:Inconsistent");
        outputs.byNode[n2][u"drbd"_s]
            .replace("Connected", "SyncSource")
            .replace("/UpToDate", "/Inconsistent");
        QVERIFY(!findingLinesOf(VerbKind::Fence, n1, outputs.snapshot()).contains(u"copy."));
        QVERIFY(findingLinesOf(VerbKind::Fence, n2, outputs.snapshot()).contains(u"copy.only"));
    }

    void aGuestThatReadsFromThePeerDependsOnItAndOnTheLink()
    {
        Outputs outputs = outputsWith(Cable::Connected);
        outputs.byNode[n1][u"drbd"_s].replace("ds:UpToDate", "ds:Diskless");
        outputs.byNode[n2][u"drbd"_s].replace("/UpToDate", "/Diskless");
        const ClusterSnapshot snapshot = outputs.snapshot();
        const QList<ReplicationView> replication = replicationOf(snapshot);
        const auto fateOf = [&](const QString &guest, const Failure &failure) {
            const Prediction predicted = FailureModel(snapshot, replication).predict({failure});
            return firstWith(predicted.guests, &GuestFate::id, idFromGuestName(guest))->fate;
        };
        const Failure cut{FailureKind::ReplicationLink, {}};
        QCOMPARE(fateOf(u"vm2"_s, {FailureKind::Hang, n2}), Fate::StaysDown);
        QCOMPARE(fateOf(u"vm2"_s, cut), Fate::Unknown); // Pacemaker may move it
        QCOMPARE(fateOf(u"vm1"_s, {FailureKind::Hang, n1}), Fate::GoesOn);
        QCOMPARE(fateOf(u"vm1"_s, cut), Fate::GoesOn);
    }

    void losingANodePausesTheGuestsOfItsPeer()
    {
        const QString pause = u"DRBD pauses the disk I/O of vm1 on n2 until n1 is confirmed down"_s;
        const ClusterSnapshot snapshot = outputsWith(Cable::Connected).snapshot();
        for (const VerbKind kind : {VerbKind::Fence, VerbKind::PowerOff, VerbKind::DrillPowerLoss})
            QVERIFY2(findingLinesOf(kind, n1, snapshot).contains(pause), entryOf(kind).word);
        QVERIFY(timelineLinesOf({FailureKind::Hang, n1}, snapshot).contains(pause));

        const ClusterSnapshot unfenced = outputsWith(Cable::Connected)
                                             .replace("resource-and-stonith", "resource-only")
                                             .snapshot();
        for (const ClusterSnapshot &other : {unfenced, outputsWith(Cable::Pulled).snapshot()})
            QVERIFY(!findingLinesOf(VerbKind::Fence, n1, other).contains(u"guests.paused"));
    }

    void thePredictionDependsOnTheHandler()
    {
        const Failure cut{FailureKind::ReplicationLink, {}};
        Outputs outputs = outputsWith(Cable::Connected);
        QVERIFY(timelineLinesOf(cut, outputs.snapshot()).contains(u"Pacemaker demotes the loser"));
        Outputs singlePrimary = outputs;
        singlePrimary.byNode[n1][u"drbd"_s].replace("ro:Primary", "ro:Secondary");
        QVERIFY(timelineLinesOf(cut, singlePrimary.snapshot()).contains(u"continue on one copy"));
        outputs.replace("crm-fence-peer", "stonith_admin-fence-peer");
        QVERIFY(timelineLinesOf(cut, outputs.snapshot()).contains(u"has fenced the other"));
    }

    void connectingIsNotPredictedToLeaveTheGuestWithoutFailover()
    {
        ActionPlan plan;
        plan.verb = Verb{.kind = VerbKind::Connect, .node = n2, .resource = ResourceName(u"vm2"_s)};
        const EndState end = predictEndState(plan, outputsWith(Cable::Pulled).snapshot());
        QVERIFY(logText(end.failover.after.value().headline).startsWith(u"Possible once vm2"));
    }

    void theGuestsNodeWinsOnlyIfBothHandlersPreferIt()
    {
        const Failure cut{FailureKind::ReplicationLink, {}};
        ClusterSnapshot snapshot
            = outputsWith(Cable::Connected)
                  .replace("/usr/lib/drbd/", "/sbin/binome-crm-handler /usr/lib/drbd/")
                  .snapshot();
        for (const NodeName &node : {n1, n2}) {
            QVERIFY(timelineLinesOf(cut, snapshot).contains(u"demotes the loser"));
            snapshot.machines[node].hostSettings.value = HostSettings();
        }
        QVERIFY(timelineLinesOf(cut, snapshot).contains(u"continue on one copy"));
        snapshot.machines[n1].hostSettings.value->outdatedFenceHandlers
            << u"/sbin/binome-crm-handler"_s;
        QVERIFY(timelineLinesOf(cut, snapshot).contains(u"demotes the loser"));
    }
};

BINOME_TEST(TstPulledCable)
#include "tst_pulledcable.moc"
