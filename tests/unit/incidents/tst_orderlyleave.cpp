// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/failoverproofs.h"
#include "core/incidents/incidentjson.h"
#include "core/incidents/membershipconditions.h"
#include "core/stack/pve/haservices.h"
#include "tests/testmain.h"
#include "tests/unit/incidents/trackedcluster.h"
#include "tests/unit/pacemakerpair.h"

#include <QTest>

using namespace Core;
using namespace PacemakerPair;
using namespace Qt::StringLiterals;

namespace
{
const QDateTime leftAt(QDate(2026, 12, 21), QTime(12, 0), Qt::UTC);

bool provesCrashRecovery(const Message &cause)
{
    IncidentRecord record;
    record.id = u"a"_s;
    record.subject = n2.text();
    record.from = leftAt;
    record.until = leftAt.addSecs(60);
    record.cause = cause;
    const IncidentRecord stored = incidentFromJson(incidentToJson(record)).value();
    return lastProofOf({{FailureKind::Hang, n2}}, {stored}, Outputs().snapshot()).has_value();
}

// n2 is unreachable and offline, and its resource `web` has the given role on n1.
ClusterSnapshot withoutN2(const QByteArray &roleOfWeb = "Started")
{
    Outputs outputs;
    const QByteArray onN2 = "<node name=\"n2\" id=\"2\" cached=\"true\"/>";
    const QByteArray web = "id=\"web\" resource_agent=\"ocf:pacemaker:Dummy\" role=\"";
    const QByteArray afterWeb = "\n    </resource>\n    <group id=\"nfs\"";
    if (roleOfWeb == "Stopped")
        outputs.replace(onN2 + afterWeb, afterWeb);
    outputs.replace("id=\"2\" online=\"true\"", "id=\"2\" online=\"false\"")
        .replace(onN2, "<node name=\"n1\" id=\"1\" cached=\"true\"/>")
        .replace(web + "Started", web + roleOfWeb);
    ClusterSnapshot snapshot = outputs.snapshot();
    snapshot.machines[n2].contact
        = {.state = ContactState::Lost, .since = Sample::at(5), .error = {}};
    snapshot.machines[n1].quorum.value.value().memberCount = 1;
    return snapshot;
}

ClusterSnapshot withN2FencedAt(qint64 second)
{
    ClusterSnapshot snapshot = withoutN2();
    FenceEvent event;
    event.target = n2;
    event.outcome = FenceOutcome::Succeeded;
    event.completed = Sample::at(second);
    snapshot.machines[n1].pacemaker.value.value().fencing = {event};
    return snapshot;
}

// The incident after one poll of each state.
IncidentRecord incidentAfterPolling(const QList<ClusterSnapshot> &states)
{
    Sample::TrackedCluster cluster(Outputs().snapshot());
    cluster.show(Outputs().snapshot(), 5);
    for (const ClusterSnapshot &state : states)
        cluster.show(state);
    const IncidentRecord *loss
        = firstWith(cluster.store().records(), &IncidentRecord::type, IncidentType::NodeFailure);
    return loss ? *loss : IncidentRecord{.id = {}, .severity = VerdictState::Unknown};
}
} // namespace

class TstOrderlyLeave : public QObject
{
    Q_OBJECT
private slots:
    void aCleanServiceStopDoesNotProveCrashRecovery()
    {
        QVERIFY(!provesCrashRecovery(stoppedServicesCause(n2.text())));
        QVERIFY(provesCrashRecovery(Message()));
    }

    void aManualRebootIsNotReportedAsACrash()
    {
        for (const ClusterSnapshot &state : {withoutN2(), withN2FencedAt(-86'400)}) {
            const IncidentRecord loss = incidentAfterPolling({state});
            QCOMPARE(loss.severity, VerdictState::Warning);
            QCOMPARE(logText(loss.cause), u"The cluster services on n2 stopped"_s);
            QVERIFY(!provesCrashRecovery(loss.cause));
        }
    }

    void aCrashIsCriticalAtOnce()
    {
        ClusterSnapshot unclean = withoutN2();
        unclean.machines[n1].pacemaker.value.value().nodes.last().unclean = true;
        ClusterSnapshot unfenced = withoutN2();
        unfenced.machines[n1].pacemaker.value.value().options.fencing = false;
        for (const ClusterSnapshot &state : {unclean, unfenced, withN2FencedAt(5)}) {
            const IncidentRecord loss = incidentAfterPolling({state, withoutN2()});
            QCOMPARE(loss.severity, VerdictState::Bad);
            QVERIFY(provesCrashRecovery(loss.cause));
        }
    }

    void aCleanLeaveThatLeavesAGuestDownIsCritical()
    {
        QCOMPARE(incidentAfterPolling({withoutN2("Stopped")}).severity, VerdictState::Bad);
        QCOMPARE(incidentAfterPolling({withoutN2("Starting")}).severity, VerdictState::Warning);
        QCOMPARE(incidentAfterPolling({withoutN2("Starting"), withoutN2("Stopped")}).severity,
                 VerdictState::Bad);
    }

    void aProxmoxShutdownIsDetectedOnlyFromARecentLrmStatus()
    {
        const auto provesShutdown
            = [](const QString &mode, std::optional<std::chrono::minutes> silentFor) {
                  ClusterSnapshot snapshot = withoutN2();
                  PveHaStatus status;
                  status.lrms = {{n2, u"active"_s, mode, silentFor}};
                  snapshot.machines[n1].pveHa.value = status;
                  return hasAnnouncedShutdown(n2, snapshot);
              };
        QVERIFY(provesShutdown(u"shutdown"_s, std::nullopt));
        QVERIFY(provesShutdown(u"restart"_s, std::nullopt));
        QVERIFY(!provesShutdown(u"active"_s, std::nullopt));
        QVERIFY(!provesShutdown(u"restart"_s, std::chrono::minutes(5)));
    }
};

BINOME_TEST(TstOrderlyLeave)
#include "tst_orderlyleave.moc"
