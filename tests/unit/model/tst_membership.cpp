// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/health/snapshotdiff.h"
#include "core/model/health/statusfindings.h"
#include "tests/testmain.h"
#include "tests/unit/sample.h"

#include <QTest>

using namespace Core;
using namespace Sample;

namespace
{
// The fact left by a tool that ran to completion and reported a failure.
template <typename T> Observed<T> failedToolFact(int id, const char *probe)
{
    Observed<T> fact = observedFact(node(id), probe, T());
    fact.value.reset();
    fact.error = Error{ErrorKind::CommandFailed, message("no"), {}};
    return fact;
}

ClusterSnapshot underMasterWins(int master)
{
    ClusterSnapshot s = healthy();
    for (const int id : {1, 2})
        s.machines[node(id)].quorum.value->quorumDeviceVotes = id == master ? 1 : 0;
    return applied(s, QList<Patch>());
}

VerdictState stateOfIscsi(const ClusterSnapshot &s, int from)
{
    for (const Link &link : s.links) {
        if (link.kind == LinkKind::Iscsi && link.a == node(from))
            return stateOf(link, s);
    }
    return VerdictState::Bad;
}
} // namespace

class TstMembership : public QObject
{
    Q_OBJECT
private slots:
    void theMasterAloneHasTheDisksVote()
    {
        const ClusterSnapshot s = underMasterWins(2);
        QCOMPARE(stateOfIscsi(s, 1), VerdictState::Ok);
        QCOMPARE(stateOfIscsi(s, 2), VerdictState::Ok);
        QCOMPARE(stateOf(s.machines[NodeName(QStringLiteral("quorum"))], s), VerdictState::Ok);
        QVERIFY(diff(s, underMasterWins(1)).isEmpty()); // a change of master is not an event
    }

    void noErrorIsShownDuringAMasterElection()
    {
        ClusterSnapshot s = underMasterWins(2);
        s.machines[node(2)].quorum.value->quorumDeviceVotes = 0;
        s = applied(s, QList<Patch>());
        QCOMPARE(stateOfIscsi(s, 1), VerdictState::Unknown);
    }

    void aNodeWithoutTheDiskIsReported()
    {
        ClusterSnapshot s = underMasterWins(2);
        s.machines[node(1)].quorum.value->quorumDeviceVotes.reset();
        s = applied(s, QList<Patch>());
        QCOMPARE(stateOfIscsi(s, 1), VerdictState::Bad);
        QCOMPARE(diff(underMasterWins(2), s).first().severity, VerdictState::Warning);
    }

    // clustat queries only the local rgmanager. The order of the node names must not matter.
    void servicesAreStillListedIfOneRgmanagerIsStopped_data()
    {
        QTest::addColumn<int>("id");
        QTest::newRow("node1") << 1;
        QTest::newRow("node2") << 2;
    }
    void servicesAreStillListedIfOneRgmanagerIsStopped()
    {
        QFETCH(const int, id);
        ClusterSnapshot s = healthy();
        s.machines[node(id)].ha.value->managerResponds = false;
        s.machines[node(id)].ha.value->services.clear();
        QVERIFY(mostReliableHaStatus(s)->managerResponds);
        QVERIFY(guestsOf(s).first().service.has_value());
        QCOMPARE(healthOf(s).nextFailure.state, VerdictState::Warning);
    }

    void aNodeOutsideTheFenceDomainIsAWarning()
    {
        ClusterSnapshot s = healthy();
        s.machines[node(2)].fenceDomain = failedToolFact<FenceDomain>(2, "fence-domain");
        QCOMPARE(stateOf(s.machines[node(2)], s), VerdictState::Warning);
        const Health health = healthOf(s);
        QCOMPARE(health.nextFailure.state, VerdictState::Warning);
        QCOMPARE(rendered(health.nextFailure.headline),
                 QStringLiteral("No failover if either node fails"));
        QVERIFY(rendered(health.nextFailure.reason)
                    .startsWith(QStringLiteral("node2 is not in the fence domain")));
        QCOMPARE(statusFindingsOf(s).first().id, QStringLiteral("health.nextFailure"));
    }

    void aLateFenceToolReplyIsInconclusive()
    {
        ClusterSnapshot s = healthy();
        s.machines[node(2)].fenceDomain = failedToolFact<FenceDomain>(2, "fence-domain");
        s.machines[node(2)].fenceDomain.error->kind = ErrorKind::Timeout;
        QCOMPARE(stateOf(s.machines[node(2)], s), VerdictState::Ok);
    }

    void aNodeOutsideTheClusterIsAWarning()
    {
        ClusterSnapshot s = healthy();
        s.machines[node(2)].quorum = failedToolFact<QuorumState>(2, "cman-status");
        QCOMPARE(stateOf(s.machines[node(2)], s), VerdictState::Warning);
        QVERIFY(rendered(healthOf(s).nextFailure.reason)
                    .startsWith(QStringLiteral("node2 is not in the cluster")));
        silence(s, 2); // its last status is outdated
        QCOMPARE(stateOf(s.machines[node(2)], s), VerdictState::Unknown);
    }
};

BINOME_TEST(TstMembership)
#include "tst_membership.moc"
