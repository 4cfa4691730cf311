// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/auditedincidents.h"
#include "core/plan/verbs.h"
#include "tests/reconstruct/capturedlogs.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

// The logs are from cman 3.2.0 with a quorum disk. A drill cut the network of n2 at 02:49:51, and
// another stopped qdiskd from 02:51:42 to 02:52:43. The disk then failed from 02:54:20 to 02:55:31.
namespace
{
QDateTime cmanLogTime(int minute, int second)
{
    return {QDate(2027, 1, 1), QTime(2, minute, second), Qt::UTC};
}

JournalEntry finishedAction(const Verb &verb, const QDateTime &began, const QDateTime &ended)
{
    JournalEntry action;
    action.userRequest = requestToJson(verb);
    action.at = began;
    action.endedAt = ended;
    action.outcome.emplace().kind = OutcomeKind::Done;
    return action;
}

// Returns the incidents, oldest first.
QList<IncidentRecord> cmanIncidents(IncidentType type, const QList<JournalEntry> &actions,
                                    const QStringList &nodesRead = {u"n1"_s, u"n2"_s})
{
    LoggedCluster cluster(u"n1"_s, u"n2"_s, {u"100"_s, u"101"_s});
    cluster.context.now = cmanLogTime(59, 0);
    cluster.context.token = 54s;
    cluster.context.diskVoteTimeout = 30s;
    for (const QString &node : nodesRead)
        cluster.read(node, capturedLog(u"cmandrills-"_s + node));
    QList<IncidentRecord> records = cluster.incidents();
    records.removeIf([type](const IncidentRecord &record) { return record.type != type; });
    std::ranges::sort(records, {}, &IncidentRecord::from);
    for (IncidentRecord &record : records)
        completeFromAuditLog(record, actions);
    return records;
}
} // namespace

class TstCmanDrills : public QObject
{
    Q_OBJECT
private slots:
    void aDiskOutageBeginsOneVoteTimeoutBeforeItIsLogged()
    {
        const IncidentRecord outage = cmanIncidents(IncidentType::QuorumServerLost, {}).value(1);
        QCOMPARE(outage.from, cmanLogTime(54, 19));
        QCOMPARE(outage.until, cmanLogTime(55, 31));
    }

    void onlyTheDiskOutageOfTheDrillIsPlanned()
    {
        const JournalEntry drill = finishedAction({.kind = VerbKind::DrillQuorumLoss},
                                                  cmanLogTime(51, 41), cmanLogTime(52, 56));
        const QList<IncidentRecord> outages
            = cmanIncidents(IncidentType::QuorumServerLost, {drill});
        QCOMPARE(outages.size(), 2);
        QVERIFY(outages[0].planned && !outages[0].drill.isEmpty());
        QVERIFY(!outages[1].planned && outages[1].drill.isEmpty());
    }

    void aLossDatedJustBeforeADrillCountsAsPlanned()
    {
        const auto lossAfter = [](VerbKind kind) {
            const JournalEntry action = finishedAction({.kind = kind, .node = NodeName(u"n2"_s)},
                                                       cmanLogTime(49, 50), cmanLogTime(51, 27));
            // As after a power loss, the lost node has logged nothing.
            return cmanIncidents(IncidentType::NodeFailure, {action}, {u"n1"_s}).value(0);
        };
        QVERIFY(lossAfter(VerbKind::DrillNetworkLoss).planned);
        QCOMPARE(lossAfter(VerbKind::DrillNetworkLoss).from, cmanLogTime(49, 50));
        QVERIFY(!lossAfter(VerbKind::Fence).planned); // the node may have failed first
    }

    // The power was cut at 02:59:36, and the token timeout was 10 s then.
    void aManualFenceIsDatedIndependentlyOfTheCurrentTokenTimeout()
    {
        LoggedCluster cluster(u"n1"_s, u"n2"_s);
        cluster.context.now = cmanLogTime(59, 59);
        cluster.context.token = 54s;
        cluster.read(u"n1"_s,
                     "Jan  1 02:58:30 n1 corosync[139]:   [QUORUM] Members[2]: 1 2\n"
                     "Jan  1 02:59:45 n1 corosync[139]:   [TOTEM ] A processor failed, forming new "
                     "configuration.\n"
                     "Jan  1 02:59:46 n1 fence_node[900]: fence n2 success\n"
                     "Jan  1 02:59:47 n1 corosync[139]:   [QUORUM] Members[1]: 1\n");
        const IncidentRecord fence = cluster.incidents().value(0);
        QCOMPARE(fence.from, cmanLogTime(59, 36));
        QCOMPARE(logText(fence.cause), u"An administrator fenced n2."_s);
    }

    void aLossRightAfterADrillIsNotPlanned()
    {
        const JournalEntry drill
            = finishedAction({.kind = VerbKind::DrillPowerLoss, .node = NodeName(u"n2"_s)},
                             cmanLogTime(47, 0), cmanLogTime(49, 40));
        const QList<IncidentRecord> losses = cmanIncidents(IncidentType::NodeFailure, {drill});
        QCOMPARE(losses.size(), 1);
        QVERIFY(!losses.first().planned);
    }
};

BINOME_TEST(TstCmanDrills)
#include "tst_cmandrills.moc"
