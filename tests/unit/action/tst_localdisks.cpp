// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/guest/migrationwatch.h"
#include "core/stack/stacks.h"
#include "tests/testmain.h"
#include "tests/unit/pvepair.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
const QByteArray disk = "nodes/pve1/qemu-server/102.conf:scsi0: local-zfs:vm-102-disk-0,size=8G\n";

// Plans the migration of guest 102, which runs on pve1 outside HA.
ActionPlan migrationPlanWithStorage(const QByteArray &storage)
{
    PvePair pair;
    pair.running[0] = "100\n102\n";
    pair.storage = "storage.cfg:zfspool: local-zfs\nstorage.cfg:dir: local\n" + storage;
    Verb verb;
    verb.kind = VerbKind::Migrate;
    verb.vmid = 102;
    return planVerb(verb, pair.snapshot());
}

bool planHasFindingId(const ActionPlan &plan, const QString &id)
{
    return std::any_of(plan.findings.cbegin(), plan.findings.cend(),
                       [&id](const Finding &one) { return one.id == id; });
}
} // namespace

// Current Proxmox VE releases copy local disks during a live migration.
class TstLocalDisks : public QObject
{
    Q_OBJECT
private slots:
    void thePlanAnnouncesTheDiskCopy();
    void theHaManagerCopiesLocalDisks();
    void storageProblemsBlockTheMigration_data();
    void storageProblemsBlockTheMigration();
    void eachDiskReportsItsProgress();
};

void TstLocalDisks::thePlanAnnouncesTheDiskCopy()
{
    const ActionPlan plan = migrationPlanWithStorage(disk);
    QVERIFY2(!plan.blocked(), PvePair::planSummaryText(plan).constData());
    QVERIFY(PvePair::planSummaryText(plan).contains("local-zfs:vm-102-disk-0"));
    QCOMPARE(plan.steps.back().info.preview, u"qm migrate 102 pve2 --online --with-local-disks"_s);
    QVERIFY(plan.steps.back().info.timeout > std::chrono::hours(2));
    QVERIFY(
        plan.isMonitoringStep(int(plan.steps.size()) - 1)); // other actions need not wait that long
}

void TstLocalDisks::theHaManagerCopiesLocalDisks()
{
    Verb verb;
    verb.kind = VerbKind::Migrate;
    verb.vmid = 100;
    PvePair pair;
    // The disk is on NFS.
    QVERIFY(!planHasFindingId(planVerb(verb, pair.snapshot()), u"migrate.copied"_s));
    pair.storage = "storage.cfg:zfspool: local-zfs\n"
                   "nodes/pve1/qemu-server/100.conf:scsi0: local-zfs:vm-100-disk-0,size=8G\n";
    const ActionPlan plan = planVerb(verb, pair.snapshot());
    QVERIFY2(!plan.blocked() && planHasFindingId(plan, u"migrate.copied"_s),
             PvePair::planSummaryText(plan).constData());
}

void TstLocalDisks::storageProblemsBlockTheMigration_data()
{
    QTest::addColumn<QByteArray>("more");
    QTest::addColumn<QString>("finding"); // empty if no finding is expected
    const QByteArray file = "nodes/pve1/qemu-server/102.conf:";
    const QByteArray snapshot
        = file + "[before]\n" + file + "scsi0: local-zfs:vm-102-disk-0,size=8G\n";
    QTest::newRow("cloud-init") << file + "ide2: local-zfs:vm-102-cloudinit,media=cdrom\n"
                                << QString();
    QTest::newRow("an unused disk") << file + "unused0: local-zfs:vm-102-disk-1\n" << QString();
    QTest::newRow("an image in its drive") << file + "ide2: local:iso/debian.iso,media=cdrom\n"
                                           << u"migrate.local"_s;
    QTest::newRow("a snapshot") << snapshot << u"migrate.kept"_s;
    QTest::newRow("a snapshot that is replicated")
        << "replication.cfg:local: 102-0\nreplication.cfg:\ttarget pve2\n" + snapshot << QString();
    QTest::newRow("a storage of one node")
        << "storage.cfg:zfspool: fast\nstorage.cfg:\tnodes pve1\n" + file
            + "scsi1: fast:vm-102-disk-2,size=8G\n"
        << u"migrate.storage"_s;
}

void TstLocalDisks::storageProblemsBlockTheMigration()
{
    QFETCH(const QByteArray, more);
    QFETCH(const QString, finding);
    const ActionPlan plan = migrationPlanWithStorage(disk + more);
    QVERIFY2(plan.blocked() != finding.isEmpty(), PvePair::planSummaryText(plan).constData());
    QVERIFY2(finding.isEmpty() || planHasFindingId(plan, finding),
             PvePair::planSummaryText(plan).constData());
}

// Disks are copied before the memory, possibly for hours, with one log line per second.
void TstLocalDisks::eachDiskReportsItsProgress()
{
    using namespace std::chrono_literals;
    MigrationWatch watch;
    const QByteArray begun = "2026-01-02 02:15:00 starting migration of VM 102 to node 'pve2'\n";
    const QByteArray line = "drive-scsi0: transferred 1.0 GiB of 8.0 GiB (12.50%) in 10s";
    QVERIFY(!watch.take(begun + line.first(20), 0s));
    const std::optional<StepProgress> reported = watch.take(line.sliced(20) + '\n', 1s);
    QVERIFY(reported);
    QCOMPARE(logText(reported->text).toUtf8(), line);
    QVERIFY(!watch.copying(1s)); // nothing to cancel yet
    QCOMPARE(watch.log(), begun);
    QCOMPARE(watch.dropPartialLine(), 2);
}

BINOME_TEST(TstLocalDisks)
#include "tst_localdisks.moc"
