// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/newerwrites.h"
#include "core/model/health/replicationjob.h"
#include "tests/place.h"
#include "tests/testmain.h"
#include "tests/unit/pveguests.h"
#include "tests/unit/zfspair.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{

// See openzfs/README.md.
QByteArray capturedListing(const QString &state, const QString &suffix)
{
    QFile file(source(u"tests/unit/stack/openzfs/replicas-%1-%2.in"_s.arg(state, suffix)));
    if (!file.open(QIODevice::ReadOnly))
        qFatal("%s is missing", qPrintable(file.fileName()));
    return file.readAll().replace("tank1", "tank").replace("tank2", "tank");
}

ClusterSnapshot capturedReplicaPair(const QString &state)
{
    ZfsPair pair;
    pair.pve.storage += "nodes/pve2/lxc/102.conf:rootfs: tank:subvol-102-disk-0\n"
                        "replication.cfg:local: 102-0\nreplication.cfg:\ttarget pve1\n";
    pair.pve.copies = capturedListing(state, u"jobs"_s);
    ClusterSnapshot cluster = withGuest(pair.snapshot(), {.id = 102, .node = pve2});
    for (const NodeName &node : {pve1, pve2})
        cluster = withOutput(cluster, node, "zfs-replicas", capturedListing(state, node.text()));
    return cluster;
}

int wholeMebibytes(const std::optional<Bytes> &bytes)
{
    return bytes ? int(bytes->value >> 20) : -1;
}
} // namespace

class TstCapturedReplicas : public QObject
{
    Q_OBJECT
private slots:

    void aZvolAndASubvolumeHaveTheExpectedState_data()
    {
        QTest::addColumn<QString>("state");
        QTest::addColumn<int>("age"); // seconds; -1 stands for unknown
        QTest::addColumn<int>("written"); // MiB
        QTest::addColumn<int>("onTarget");
        QTest::newRow("current") << u"current"_s << 300 << 3 << 0;
        QTest::newRow("behind") << u"behind"_s << 1200 << -1 << -1;
        QTest::newRow("missing") << u"missing"_s << -1 << -1 << -1;
        QTest::newRow("diverged") << u"diverged"_s << 300 << 3 << 2;
        QTest::newRow("unrelated") << u"diverged"_s << -1 << -1 << -1;
        QTest::newRow("failover") << u"diverged"_s << 1200 << 1 << 3;
        QTest::newRow("reversed") << u"current"_s << 300 << 0 << 0;
        QTest::newRow("suspended") << u"unknown"_s << -1 << -1 << -1;
    }
    void aZvolAndASubvolumeHaveTheExpectedState()
    {
        const QString capture = QString::fromLatin1(QTest::currentDataTag());
        const ClusterSnapshot cluster = capturedReplicaPair(capture);
        QList<VolumeReplica> volumes;
        for (const GuestReplication &job : replicationJobsOf(cluster))
            volumes << assessReplicationJob(job, cluster).volumes;
        QCOMPARE(volumes.size(), 2);
        for (const VolumeReplica &volume : std::as_const(volumes)) {
            QTEST(QString(word(volume.state)), "state");
            QTEST(volume.takenAt ? int(volume.takenAt->secsTo(PvePair::at())) : -1, "age");
            QTEST(wholeMebibytes(volume.writtenSince), "written");
            QTEST(wholeMebibytes(volume.writtenOnTarget), "onTarget");
        }
        QCOMPARE(newerWritesOf(cluster).size(), capture == u"failover" ? 2 : 0);
    }

    void theProbeStillPrintsTheCapturedListing()
    {
        const Box box;
        const QByteArray node = machine.text().toUtf8();
        box.write(u"/proc/spl/kstat/zfs/tank/state"_s, "ONLINE\n");
        box.write(u"/etc/pve/storage.cfg"_s, "zfspool: tank\n\tpool tank/guests\n");
        box.write(u"/etc/pve/replication.cfg"_s, "local: 101-0\n");
        box.write(u"/etc/pve/.vmlist"_s,
                  "\"101\": { \"node\": \"" + node + "\" }, \"102\": { \"node\": \"" + node
                      + "\" }");
        box.write(u"/var/lib/pve-manager/pve-replication-state.json"_s,
                  capturedListing(u"current"_s, u"jobs"_s).replace("pve2", node));
        box.write(u"/bin/zfs.out"_s, capturedListing(u"current"_s, u"pve2-zfs"_s));
        box.command(u"zfs"_s,
                    "awk -v call=\"$ zfs $*\" '/^[$]/ { on = $0 == call; next } on' \"$0.out\"");
        const auto withoutTime
            = [](const QByteArray &text) { return text.mid(text.indexOf('\n')); };
        QCOMPARE(withoutTime(box.run(u"zfs-replicas"_s, u"dash"_s).output),
                 withoutTime(capturedListing(u"current"_s, u"pve2"_s)));
    }
};

BINOME_TEST(TstCapturedReplicas)
#include "tst_capturedreplicas.moc"
