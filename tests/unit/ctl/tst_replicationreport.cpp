// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/output/replicationreport.h"

#include "tests/testmain.h"
#include "tests/unit/zfspair.h"

#include <QJsonArray>
#include <QJsonDocument>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
ClusterSnapshot withFailingReplication()
{
    ZfsPair pair;
    pair.pools[0] = ZfsPair::pool("ONLINE", 50);
    pair.pve.copies = ZfsPair::stateFile(180, ",\"fail_count\":1,\"error\":\"no\\nroute\"");
    pair.pve.storage.replace("nas:100/vm-100-disk-0.raw", "tank:vm-100-disk-0");
    return pair.snapshot();
}

IncidentRecord failoverOnReplica()
{
    const QDateTime down = PvePair::at().addDays(-2);
    return {.id = u"a-1"_s,
            .from = down,
            .outages = {{.guest = u"101"_s, .from = down, .replicaAt = down.addSecs(-720)}}};
}
} // namespace

class TstReplicationReport : public QObject
{
    Q_OBJECT
private slots:
    void theTextHasOneLineForEachItem()
    {
        const IncidentRecord failover = failoverOnReplica();
        QStringList lines;
        for (const QString &line :
             Ctl::replicationText(withFailingReplication(), healthOf(withFailingReplication()).data,
                                  &failover, PvePair::at())
                 .split(u'\n'))
            lines << line.simplified();
        QCOMPARE(lines.first(), u"Replication failed: 101"_s);
        QVERIFY(lines.contains(u"pve2 tank Healthy 40 % 600 GiB"));
        QVERIFY(lines.contains(u"101 Failed pve1 */15 3 min 4.0 s in 2 min no route"));
        QVERIFY(lines.contains(u"100 pve1 No replication job tank:vm-100-disk-0"));
        QVERIFY(lines.at(lines.size() - 2).endsWith(u"12 min"));
    }

    void theJsonHasValuesForScripts()
    {
        const IncidentRecord failover = failoverOnReplica();
        const QJsonDocument json = QJsonDocument::fromJson(Ctl::replicationDocument(
            withFailingReplication(), healthOf(withFailingReplication()).data, &failover,
            PvePair::at()));
        QCOMPARE(json[u"verdict"], u"warning"_s);
        QCOMPARE(json[u"pools"][0][u"state"], u"nearly-full"_s);
        QCOMPARE(json[u"pools"][0][u"freeBytes"].toInteger(), 50 * ZfsPair::gibibyte);
        const QJsonObject job{{u"id"_s, u"101-0"_s},
                              {u"vmid"_s, 101},
                              {u"source"_s, u"pve2"_s},
                              {u"target"_s, u"pve1"_s},
                              {u"schedule"_s, u"*/15"_s},
                              {u"state"_s, u"failing"_s},
                              {u"running"_s, false},
                              {u"replicaAt"_s, u"2026-12-20T23:37:30.000Z"_s},
                              {u"ageSeconds"_s, 180},
                              {u"durationSeconds"_s, 4},
                              {u"nextRunAt"_s, u"2026-12-20T23:42:30.000Z"_s},
                              {u"failures"_s, 1},
                              {u"cause"_s, QJsonValue()},
                              {u"volumes"_s, QJsonArray()},
                              {u"error"_s, u"no\nroute"_s}};
        QCOMPARE(json[u"jobs"][0].toObject(), job);
        QCOMPARE(json[u"unreplicated"][0][u"vmid"], 100);
        QCOMPARE(json[u"lastFailover"][u"vms"][0][u"dataAgeSeconds"], 720);
    }

    void unknownValuesAreNull()
    {
        ClusterSnapshot cluster = ZfsPair().snapshot();
        cluster.machines[pve2].contact.state = ContactState::Lost;
        const QJsonDocument json = QJsonDocument::fromJson(
            Ctl::replicationDocument(cluster, healthOf(cluster).data, nullptr, PvePair::at()));
        QCOMPARE(json[u"pools"][1][u"state"], u"unknown"_s);
        QVERIFY(json[u"pools"][1][u"freeBytes"].isNull());
        QVERIFY(json[u"jobs"][0][u"running"].isNull());
        QVERIFY(json[u"lastFailover"].isNull());
    }
};

BINOME_TEST(TstReplicationReport)
#include "tst_replicationreport.moc"
