// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/clustermetrics.h"
#include "core/watch/metricsserver.h"
#include "tests/fakecluster/fakeclock.h"
#include "tests/testmain.h"
#include "tests/unit/pvepair.h"
#include "tests/watch/watchsample.h"

#include <QNetworkProxy>
#include <QTcpSocket>
#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Watch;
using namespace Qt::StringLiterals;

namespace
{
QByteArray metricsOf(const ClusterSnapshot &snapshot)
{
    const FakeClock clock;
    const SnapshotStore store(clock);
    const AgeOf fresh = [](const EvidenceRef &) { return std::chrono::milliseconds(0); };
    MetricSet metrics;
    addStateMetrics(metrics, u"duo"_s, viewOf(std::make_shared<ClusterSnapshot>(snapshot), fresh),
                    store);
    return metrics.text().replace("cluster=\"duo\",", "").replace("\"", "");
}

QByteArray replyTo(const QByteArray &request, quint16 port)
{
    QTcpSocket socket;
    socket.setProxy(QNetworkProxy::NoProxy);
    socket.connectToHost(QHostAddress::LocalHost, port);
    socket.write(request);
    const auto closed = [&socket] { return socket.state() == QTcpSocket::UnconnectedState; };
    return QTest::qWaitFor(closed, 60'000) ? socket.readAll() : QByteArray();
}
} // namespace

class TstMetrics : public QObject
{
    Q_OBJECT
private slots:
    void aKnownStateIsExported()
    {
        PvePair pair;
        const QByteArray healthy = metricsOf(pair.snapshot());
        for (const char *sample :
             {"binome_verdict{verdict=service,state=ok} 1", "binome_guest_running{guest=100} 1",
              "binome_verdict{verdict=service,state=critical} 0",
              "binome_node_quorate{node=pve2} 1",
              "binome_link_up{link=cluster-network,node=pve2,peer=pve1} 1"})
            QVERIFY2(healthy.contains(sample), (sample + ('\n' + healthy)).constData());
        pair.thirdVote = "NA,NV,NMW";
        QVERIFY(metricsOf(pair.snapshot()).contains("binome_quorum_server_vote{node=pve1} 0"));
    }

    void aMachineThatCannotBeQueriedIsNotReachable()
    {
        ClusterSnapshot snapshot = PvePair().snapshot();
        snapshot.machines[witness].contact.error
            = Error{ErrorKind::CommandFailed, message("no sudo"), {}};
        QVERIFY(metricsOf(snapshot).contains(
            "binome_machine_reachable{machine=quorum,kind=quorum-server} 0"));
    }

    void aReplicaHasAnAgeOnceItExists()
    {
        PvePair pair;
        pair.storage += "replication.cfg:local: 101-0\nreplication.cfg:\ttarget pve1\n";
        QVERIFY(!metricsOf(pair.snapshot()).contains("binome_replica_age_seconds"));
        pair.copies = "{\"101\":{\"local/pve1\":{\"last_sync\":1797809430,\"fail_count\":0}}}";
        QVERIFY(metricsOf(pair.snapshot())
                    .contains("binome_replica_age_seconds{guest=101,target=pve1} 600"));
    }

    void theLastFactsOfUnreachableMachinesAreAbsent()
    {
        ClusterSnapshot snapshot = PvePair().snapshot();
        for (Machine &one : snapshot.machines)
            one.contact.state = ContactState::Lost;
        QByteArrayList samples = metricsOf(snapshot).trimmed().split('\n');
        samples.removeIf([](const QByteArray &line) { return line.startsWith('#'); });
        QCOMPARE(samples.join('\n'),
                 QByteArrayList({"binome_cluster_info{cluster=duo} 1",
                                 "binome_machine_reachable{machine=pve1,kind=node} 0",
                                 "binome_machine_reachable{machine=pve2,kind=node} 0",
                                 "binome_machine_reachable{machine=quorum,kind=quorum-server} 0"})
                     .join('\n'));
    }

    void nodeTextStaysInItsLabel()
    {
        IncidentRecord ended = nodeFailure(u"ended"_s);
        ended.until = nightAt(20);
        const IncidentRecord open = nodeFailure(u"open"_s, u"a\"} 1\nfake\\"_s);
        MetricSet metrics;
        addIncidentMetrics(metrics, u"duo"_s, {open, open, ended});
        QCOMPARE(
            metrics.text().trimmed().split('\n').mid(2),
            QByteArrayList{"binome_incident_open{cluster=\"duo\",type=\"node-failure\",subject="
                           "\"a\\\"} 1\\nfake\\\\\",severity=\"warning\",planned=\"false\"} 1"});
    }

    void theServerSurvivesBadClients()
    {
        MetricsServer server([] { return QByteArray("up 1\n"); });
        QVERIFY(server.listen(QHostAddress::LocalHost, 0));
        std::array<QTcpSocket, 40> idle;
        for (QTcpSocket &socket : idle) {
            socket.setProxy(QNetworkProxy::NoProxy);
            socket.connectToHost(QHostAddress::LocalHost, server.port());
        }
        QVERIFY(replyTo(QByteArray(8192, 'x'), server.port()).startsWith("HTTP/1.1 431"));
        QVERIFY(replyTo("GET /other HTTP/1.1\r\n\r\n", server.port()).startsWith("HTTP/1.1 404"));
        QVERIFY(replyTo("GET /metrics HTTP/1.1\r\n\r\n", server.port()).endsWith("\r\n\r\nup 1\n"));
        QVERIFY(!MetricsServer({}).listen(QHostAddress::LocalHost, server.port()));
    }
};

BINOME_TEST(TstMetrics)
#include "tst_metrics.moc"
