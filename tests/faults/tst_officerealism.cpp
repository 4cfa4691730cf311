// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/recording.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/parse/zfs.h"
#include "core/parse/zpoolstatus.h"
#include "officetools/pvefiles.h"
#include "tests/faults/officecluster.h"
#include "tests/place.h"
#include "tests/testmain.h"

#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QTest>

using namespace Core;
using namespace Faults;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// The successive states of each node and service in manager_status, and the HA master.
struct HaTimeline {
    void add(QByteArray status)
    {
        const QJsonObject json
            = QJsonDocument::fromJson(status.replace("\"node1", "\"n1").replace("\"node2", "\"n2"))
                  .object();
        if (json[u"timestamp"].toInteger() <= latest)
            return;
        latest = json[u"timestamp"].toInteger();
        record(u"master"_s, json[u"master_node"].toString());
        for (const QString &node : {u"n1"_s, u"n2"_s})
            record(node, json[u"node_status"][node].toString());
        for (const QString &sid : json[u"service_status"].toObject().keys()) {
            const QJsonValue service = json[u"service_status"][sid];
            record(sid, service[u"state"].toString() + u'@' + service[u"node"].toString());
        }
    }

    void record(const QString &subject, const QString &state)
    {
        if (states[subject].endsWith(state))
            return;
        states[subject] << state;
        times[subject] << latest;
    }

    int firstNodeOf(const QString &subject) const
    {
        return states[subject].first().right(1).toInt();
    }

    QMap<QString, QStringList> states;
    QMap<QString, QList<qint64>> times;
    qint64 latest = 0;
};

QByteArray captured(const QString &name)
{
    QFile file(Testing::source(u"tests/unit/stack/openzfs/%1.in"_s.arg(name)));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

struct RealDay {
    explicit RealDay(const QString &name)
    {
        QFile file(Testing::source(u"tests/reconstruct/days/%1.binrec"_s.arg(name)));
        if (!file.open(QIODevice::ReadOnly))
            return;
        const Recording recording = readRecording(file).value();
        static const QRegularExpression status(u"ha/manager_status:(.*)"_s);
        static const QRegularExpression job(uR"(local: (\d+)-0\n.*target n(\d))"_s);
        for (const Record &record : recording.records) {
            const auto *result = std::get_if<ProbeResult>(&record.what);
            const QString output = result ? QString::fromUtf8(result->output) : QString();
            timeline.add(status.match(output).captured(1).toUtf8());
            for (const QRegularExpressionMatch &match : job.globalMatch(output))
                lastTargets[match.captured(1).toInt()] = match.captured(2).toInt();
        }
    }

    Office::SharedFiles layout() const
    {
        Office::SharedFiles files;
        files.manager.master = timeline.firstNodeOf(u"master"_s);
        for (const int id : lastTargets.keys()) {
            Office::GuestConfig &guest = files.guests[id] = Office::officeLayout().guests[id];
            guest.node = timeline.firstNodeOf(QString::fromStdString(guest.sid()));
            files.resources[id] = Office::HaRequest::Started;
            files.jobs[id] = {.source = guest.node, .minutes = 1};
        }
        return files;
    }

    HaTimeline timeline;
    QMap<int, int> lastTargets; // of the replication jobs
};

// Without names, sizes and times.
QString shapeOf(const ZfsPoolReport &pool)
{
    QStringList states;
    for (const ZfsDisk &disk : pool.disks)
        states << disk.state;
    return states.join(u' ') + (pool.scan == ZfsScan::Resilvering ? u" resilvering"_s : QString());
}

// Whether the first disk of guest 101 exists on a node, shares its snapshots, and has changed
// since.
QString shapeOf(const ZfsVolumes &node, const ZfsVolumes &peer)
{
    const auto snapshotsOn = [](const ZfsVolumes &listing) {
        return listing.volumes.value(listing.storages.value(0) + u"/vm-101-disk-0"_s);
    };
    QString shape = u"%1 unavailable, role %2"_s.arg(node.unavailableStorages.size())
                        .arg(int(node.roles.value(101)));
    const ReplicationSnapshots theirs = snapshotsOn(peer);
    for (const ReplicationSnapshot &snapshot : snapshotsOn(node)) {
        shape += firstWith(theirs, &ReplicationSnapshot::guid, snapshot.guid) ? u", shared"_s
                                                                              : u", own"_s;
        shape += snapshot.writtenSince == Bytes() ? u" unchanged"_s : u" changed"_s;
    }
    return shape;
}
} // namespace

// Compares the Office cluster with recordings of Proxmox VE 9.2, and with output of OpenZFS 2.3.
class TstOfficeRealism : public QObject
{
    Q_OBJECT

private slots:
    void aRecordedDayIsReproduced_data()
    {
        QTest::addColumn<QString>("events");
        const QString maintenance
            = u"on %2 ha-manager crm-command node-maintenance %1 %2; wait 120; "_s;
        const QString update = maintenance.arg(u"enable"_s, u"%1"_s)
            + u"on %1 shutdown -r now; wait 150; "_s + maintenance.arg(u"disable"_s, u"%1"_s);
        const QString request
            = u"on node2 qm %1 100; on node2 qm %1 101; on node2 pct %1 200; wait 60; "_s;
        QTest::newRow("migration") << u"on node1 ha-manager migrate vm:100 node2"_s;
        QTest::newRow("maintenance") << maintenance.arg(u"enable"_s, u"node1"_s);
        QTest::newRow("node-failure") << u"power-cut node1; wait 230; boot node1"_s;
        // On the real cluster, the stop of 100 failed, and so did the first return of 101.
        QTest::newRow("power-failure") << QString(
            u"service-stop-fails 100; "_s + request.arg(u"stop"_s)
            + u"power-cut node1; power-cut node2; wait 100; boot node1; boot node2; wait 80; on node2 ha-manager set vm:100 --state disabled; wait 30; "_s
            + request.arg(u"start"_s));
        QTest::newRow("update") << QString(
            update.arg(u"node1"_s) + u"guest-start-fails 101 node2; "_s + update.arg(u"node2"_s)
            + u"clear-faults node2; on node1 ha-manager migrate vm:101 node2"_s);
    }

    void aRecordedDayIsReproduced()
    {
        QFETCH(const QString, events);
        const RealDay real(QString::fromLatin1(QTest::currentDataTag()));
        QCOMPARE(real.lastTargets.size(), 3);
        OfficeCluster cluster(1, real.layout());
        HaTimeline simulated;
        cluster.watcherTick = [&] {
            for (const Office::Host host : cluster.office().hosts())
                simulated.add(
                    QByteArray::fromStdString(Office::haFiles(host)["ha/manager_status"]));
        };
        QCOMPARE(cluster.play(u"wait 20; "_s + events + u"; wait 200"_s), QString());

        for (const QString &subject : real.timeline.states.keys())
            QCOMPARE(simulated.states[subject], real.timeline.states[subject]);
        for (const auto &[guest, job] : cluster.state().shared.jobs)
            QCOMPARE(Lab::World::peerOf(job.source), real.lastTargets[guest]);
        if (!real.timeline.states[u"n1"_s].contains(u"fence"))
            return;
        // From "unknown" to "fence" and to the recovery, within two rounds.
        const QList<qint64> ours = simulated.times[u"n1"_s];
        const QList<qint64> theirs = real.timeline.times[u"n1"_s];
        for (const int change : {2, 3})
            QCOMPARE_LE(std::abs(ours[change] - ours[1] - theirs[change] + theirs[1]), 20);
    }

    void aCapturedReplicaIsReproduced_data()
    {
        QTest::addColumn<QString>("events");
        // Only the second run removes the snapshot from before the failover.
        const QString resumed
            = u"on node2 pvesr enable 101-0; wait 100; on node2 pvesr schedule-now 101-0; wait 100; "_s;
        QTest::newRow("failover") << QString();
        QTest::newRow("current") << resumed;
        QTest::newRow("missing") << QString(resumed + u"replica-destroy 101"_s);
    }

    void aCapturedReplicaIsReproduced()
    {
        QFETCH(const QString, events);
        OfficeCluster cluster(1);
        QCOMPARE(
            cluster.play(
                u"wait 20; on node1 pvesr disable 101-0; power-cut node1; wait 240; boot node1; wait 120; "_s
                + events),
            QString());
        const auto real = [](int node) {
            return parseZfsVolumes(captured(u"replicas-%1-pve%2"_s
                                                .arg(QLatin1StringView(QTest::currentDataTag()))
                                                .arg(node)))
                .value();
        };
        const auto simulated = [&cluster](int node) {
            return machineOf(*cluster.snapshot(), nodeName(node)).zfsVolumes.value.value();
        };
        QCOMPARE(shapeOf(simulated(1), simulated(2)), shapeOf(real(1), real(2)));
        QCOMPARE(shapeOf(simulated(2), simulated(1)), shapeOf(real(2), real(1)));
    }

    void aCapturedPoolIsReproduced_data()
    {
        QTest::addColumn<QString>("events");
        const QString replaced = u"disk-fail node1 rpool; disk-replace node1 rpool; wait %1"_s;
        QTest::newRow("healthy") << QString();
        QTest::newRow("degraded") << u"disk-fail node1 rpool"_s;
        QTest::newRow("resilvering") << replaced.arg(60);
        QTest::newRow("resilvered") << replaced.arg(700);
        QTest::newRow("full") << u"pool-full node1"_s;
        QTest::newRow("suspended") << u"pool-suspend node1"_s;
    }

    void aCapturedPoolIsReproduced()
    {
        QFETCH(const QString, events);
        const QString name = QString::fromLatin1(QTest::currentDataTag());
        OfficeCluster cluster(1);
        QCOMPARE(cluster.play(events), QString());
        const Machine node = machineOf(*cluster.snapshot(), nodeName(1));
        const ZfsPool real = parseZfsPools(captured(name + u"-pools"_s)).value().last();
        const ZfsPool simulated = node.zfsPools.value.value().last();
        QCOMPARE(simulated.health, real.health);
        QCOMPARE(simulated.space.has_value(), real.space.has_value());
        if (real.space)
            QCOMPARE(shapeOf(node.zfsReports.value.value().last()),
                     shapeOf(parseZpoolStatus(captured(name + u"-status"_s)).value().last()));
    }
};

BINOME_TEST(TstOfficeRealism)
#include "tst_officerealism.moc"
