// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/guest/migrateplan.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/migratesample.h"

#include <QTest>

using namespace Core;
using namespace Sample;
using namespace Testing;
using namespace Qt::StringLiterals;

// The blockers and warnings of a migration.
class TstMigrateFindings : public QObject
{
    Q_OBJECT
private slots:
    void obstaclesBlockTheMigration_data();
    void obstaclesBlockTheMigration();
    void configurationProblemsAreInThePlan_data();
    void configurationProblemsAreInThePlan();
    void freeMemoryIsReportedWithFigures();
    void drainNeedsMemoryForAllGuests();
    void aSharedFolderIsNotLocal();
    void theNodesAreQueriedBeforeMigrating_data();
    void theNodesAreQueriedBeforeMigrating();
    void oneBlockedGuestBlocksTheDrain();
};

namespace
{
void obstacle(const char *name, const char *finding, const Change &change)
{
    QTest::newRow(name) << change << QString::fromLatin1(finding);
}

void addStorageObstacles()
{
    obstacle("local disk", "migrate.local", [](ClusterSnapshot &s) {
        s.machines[node(1)].guestStorage.value->disks
            << GuestDisk{100, u"virtio1"_s, u"local"_s, u"100/vm-100-disk-2.raw"_s};
    });
    obstacle("ISO in the drive", "migrate.local", [](ClusterSnapshot &s) {
        s.machines[node(1)].guestStorage.value->disks
            << GuestDisk{100, u"ide2"_s, u"local"_s, u"iso/debian.iso"_s};
    });
    obstacle("local LVM", "migrate.local", [](ClusterSnapshot &s) {
        GuestStorage &files = *s.machines[node(1)].guestStorage.value;
        files.storages << Storage{u"pve"_s, u"lvm"_s, u"pve"_s};
        files.disks << GuestDisk{100, u"virtio1"_s, u"pve"_s, u"vm-100-disk-1"_s};
    });
    obstacle("storage kept from the target", "migrate.storage", [](ClusterSnapshot &s) {
        s.machines[node(1)].guestStorage.value->storages[0].nodes = {node(1)};
    });
    obstacle("storage disabled", "migrate.storage", [](ClusterSnapshot &s) {
        s.machines[node(1)].guestStorage.value->storages[0].disabled = true;
    });
    obstacle("named by nothing", "migrate.kept", [](ClusterSnapshot &s) {
        s.machines[node(1)].guestStorage.value->storages << Storage{u"pve"_s, u"lvm"_s, u"pve"_s};
        *s.machines[node(1)].logicalVolumes.value << logicalVolume("vm-1000-disk-1", "pve", false)
                                                  << logicalVolume("vm-100-disk-7", "pve", false);
    });
    obstacle("storage not marked as shared", "migrate.unshared", [](ClusterSnapshot &s) {
        s.machines[node(1)].guestStorage.value->storages[0].shared = false;
    });
    obstacle("disk by its path", "migrate.path", [](ClusterSnapshot &s) {
        s.machines[node(1)].guestStorage.value->disks
            << GuestDisk{100, u"virtio1"_s, {}, u"/dev/drbd1"_s};
    });
    obstacle("left over on the node", "migrate.kept", [](ClusterSnapshot &s) {
        s.machines[node(1)].guestStorage.value->kept
            << GuestDisk{100, u"unused0"_s, u"local"_s, u"100/vm-100-disk-9.raw"_s};
    });
    obstacle("disks not known", "migrate.disks",
             [](ClusterSnapshot &s) { s.machines[node(1)].guestStorage = {}; });
}
} // namespace

void TstMigrateFindings::obstaclesBlockTheMigration_data()
{
    QTest::addColumn<Change>("change");
    QTest::addColumn<QString>("finding");
    obstacle("target silent", "node.unsound", [](ClusterSnapshot &s) { silence(s, 2); });
    obstacle("target without quorum", "node.unsound",
             [](ClusterSnapshot &s) { s.machines[node(2)].quorum.value->quorate = false; });
    obstacle("somebody is fenced", "fencing.now",
             [](ClusterSnapshot &s) { s.machines[node(1)].fenceDomain.value->victimNow = 2; });
    obstacle("does not run", "guest.stopped", [](ClusterSnapshot &s) { stopGuests(s, 1); });
    obstacle("container", "migrate.container", [](ClusterSnapshot &s) {
        for (const int id : {1, 2})
            s.machines[node(id)].placements.value->first().container = true;
    });
    obstacle("runs twice", "guest.twice",
             [](ClusterSnapshot &s) { s.machines[node(2)].running.value->ids << 100; });
    obstacle("service not started", "migrate.service", [](ClusterSnapshot &s) {
        for (const int id : {1, 2})
            s.machines[node(id)].ha.value->services[0].state = ServiceState::Stopping;
    });
    obstacle("frozen", "migrate.frozen", [](ClusterSnapshot &s) {
        for (const int id : {1, 2})
            s.machines[node(id)].ha.value->services[0].frozen = true;
    });
    obstacle("no rgmanager there", "migrate.rgmanager", [](ClusterSnapshot &s) {
        for (const int id : {1, 2})
            s.machines[node(id)].ha.value->nodes.clear();
    });
    obstacle("not connected", "migrate.connected", [](ClusterSnapshot &s) {
        disconnectDrbd(s, 1, DrbdConnection::WFConnection, DrbdConnection::WFConnection);
    });
    obstacle("not up to date", "migrate.disk", [](ClusterSnapshot &s) {
        setDisks(s, 1, DiskState::UpToDate, DiskState::Inconsistent);
    });
    obstacle("one Secondary", "migrate.primary",
             [](ClusterSnapshot &s) { setRoles(s, 1, Role::Primary, Role::Secondary); });
    obstacle("protocol A", "migrate.protocol",
             [](ClusterSnapshot &s) { drbd(s, 1, 1).protocol = 'A'; });
    addStorageObstacles();
}

void TstMigrateFindings::obstaclesBlockTheMigration()
{
    QFETCH(std::function<void(ClusterSnapshot &)>, change);
    QFETCH(QString, finding);
    ClusterSnapshot s = haCluster();
    change(s);
    const ActionPlan plan = planMigrate(migrateVerb(100, 2), s);
    QVERIFY2(has(plan, Severity::Blocker, finding.toLatin1().constData()),
             dumpPlan(plan).constData());
    QVERIFY(plan.steps.empty());
}

void TstMigrateFindings::configurationProblemsAreInThePlan_data()
{
    QTest::addColumn<Change>("change");
    QTest::addColumn<Severity>("severity");
    QTest::addColumn<QString>("finding");
    QTest::addColumn<QString>("words"); // the fix or the reason
    const auto row = [](const char *name, Severity severity, const char *finding, const char *words,
                        const Change &change) {
        QTest::newRow(name) << change << severity << QString::fromLatin1(finding)
                            << QString::fromLatin1(words);
    };
    row("locked", Severity::Blocker, "migrate.locked", "qm unlock 102",
        [](ClusterSnapshot &s) { settings(s, 102).lock = u"backup"_s; });
    row("devices", Severity::Blocker, "migrate.devices", "hostpci0, usb1", [](ClusterSnapshot &s) {
        settings(s, 102).devices = {u"hostpci0"_s, u"usb1"_s};
    });
    row("processor as it is", Severity::Blocker, "migrate.processor", "kvm64",
        [](ClusterSnapshot &s) {
            settings(s, 102).cpu = u"host,flags=+aes"_s;
            s.machines[node(1)].capacity.value->processor = u"B"_s;
        });
    row("processor of a type", Severity::Warning, "migrate.processor", "SandyBridge",
        [](ClusterSnapshot &s) {
            settings(s, 102).cpu = u"SandyBridge"_s;
            s.machines[node(1)].capacity.value->processor = u"B"_s;
        });
    row("memory", Severity::Blocker, "migrate.memory", "512 MiB", [](ClusterSnapshot &s) {
        s.machines[node(1)].capacity.value->freeMemory = Bytes{512LL << 20};
    });
    row("memory by default", Severity::Blocker, "migrate.memory", "512 MiB is required",
        [](ClusterSnapshot &s) {
            settings(s, 102).memory.reset();
            s.machines[node(1)].capacity.value->freeMemory = Bytes{511LL << 20};
        });
}

void TstMigrateFindings::configurationProblemsAreInThePlan()
{
    QFETCH(std::function<void(ClusterSnapshot &)>, change);
    QFETCH(Severity, severity);
    QFETCH(QString, finding);
    QFETCH(QString, words);
    ClusterSnapshot s = withMigrationFacts();
    change(s);
    const ActionPlan plan = planMigrate(migrateVerb(102, 1), s);
    QVERIFY2(has(plan, severity, finding.toLatin1().constData()), dumpPlan(plan).constData());
    QCOMPARE(plan.steps.empty(), severity == Severity::Blocker);
    for (const Finding &one : plan.findings) {
        if (one.id != finding)
            continue;
        QVERIFY2(logText(one.text).contains(words), qPrintable(logText(one.text)));
        QVERIFY(!one.evidence.isEmpty() && !one.evidence.first().machine.isEmpty());
    }
}

void TstMigrateFindings::freeMemoryIsReportedWithFigures()
{
    ClusterSnapshot s = withMigrationFacts();
    settings(s, 102).cpu = u"host"_s; // and both CPUs are identical
    const ActionPlan plan = planMigrate(migrateVerb(102, 1), s);
    QVERIFY2(!plan.blocked(), dumpPlan(plan).constData());
    QVERIFY(has(plan, Severity::Note, "migrate.memory"));
    QVERIFY2(dumpPlan(plan).contains("has enough free memory"), dumpPlan(plan).constData());
    QVERIFY(!has(plan, Severity::Blocker, "migrate.processor"));
    for (const Finding &one : plan.findings)
        QVERIFY2(!logText(one.text).startsWith(u"Unknown"_s), qPrintable(logText(one.text)));
    // Free memory changes constantly, so the approved plan stays valid.
    s.machines[node(1)].capacity.value->freeMemory = Bytes{3LL << 30};
    QVERIFY(planMigrate(migrateVerb(102, 1), s).sameAs(plan));
    FakeShell shell(s);
    QVERIFY(runPlan(plan, shell).done());
    QVERIFY(shell.sent.contains(u"node2# qm config 102"_s)); // still queried again
}

void TstMigrateFindings::drainNeedsMemoryForAllGuests()
{
    ClusterSnapshot s = withMigrationFacts();
    // Enough for only one guest.
    s.machines[node(2)].capacity.value->freeMemory = Bytes{1536LL << 20};
    Verb verb;
    verb.kind = VerbKind::EmptyNode;
    verb.node = node(1);
    QVERIFY(has(planEmptyNode(verb, s), Severity::Blocker, "migrate.memory"));
}

void TstMigrateFindings::aSharedFolderIsNotLocal()
{
    ClusterSnapshot s = withMigrationFacts();
    GuestStorage &files = *s.machines[node(2)].guestStorage.value;
    files.storages << Storage{u"mounted"_s, u"dir"_s, {}, true};
    files.disks << GuestDisk{102, u"ide2"_s, u"mounted"_s, u"iso/debian.iso"_s, 7};
    const ActionPlan shared = planMigrate(migrateVerb(102, 1), s);
    QVERIFY2(!shared.blocked(), dumpPlan(shared).constData());
    files.storages.last().shared = false;
    const ActionPlan local = planMigrate(migrateVerb(102, 1), s);
    QVERIFY(has(local, Severity::Blocker, "migrate.local"));
    QCOMPARE(local.findings.first().evidence.first().firstLine, 7);
}

void TstMigrateFindings::theNodesAreQueriedBeforeMigrating_data()
{
    QTest::addColumn<QByteArray>("config");
    QTest::addColumn<QByteArray>("capacity");
    QTest::addColumn<QString>("reason");
    const QByteArray room = "MemTotal: 9000000 kB\nMemFree: 8000000 kB\nmodel name : B\n";
    QTest::newRow("locked") << QByteArray("lock: backup\nmemory: 512\n") << room << u"locked"_s;
    QTest::newRow("device") << QByteArray("hostpci0: 01:00.0\n") << room << u"devices"_s;
    QTest::newRow("processor") << QByteArray("cpu: host\n") << room << u"different CPUs"_s;
    QTest::newRow("memory") << QByteArray("memory: 4096\n")
                            << QByteArray("MemTotal: 2000000 kB\nMemFree: 100000 kB\n")
                            << u"free memory"_s;
}

void TstMigrateFindings::theNodesAreQueriedBeforeMigrating()
{
    QFETCH(QByteArray, config);
    QFETCH(QByteArray, capacity);
    QFETCH(QString, reason);
    FakeShell shell(haCluster());
    shell.configs[100] = config;
    shell.capacities[node(2)] = capacity;
    const FakeRun run = runPlan(planMigrate(migrateVerb(100), haCluster()), shell);
    QCOMPARE(run.step, 0);
    QVERIFY2(logText(run.error->what).contains(reason), qPrintable(logText(run.error->what)));
    for (const QString &line : std::as_const(shell.sent))
        QVERIFY2(!line.contains(u"clusvcadm"_s), qPrintable(line));
}

void TstMigrateFindings::oneBlockedGuestBlocksTheDrain()
{
    Verb verb;
    verb.kind = VerbKind::EmptyNode;
    verb.node = node(1);
    ClusterSnapshot s = haCluster();
    s.machines[node(1)].guestStorage.value->disks
        << GuestDisk{101, u"ide2"_s, u"local"_s, u"iso/debian.iso"_s};
    const ActionPlan plan = planEmptyNode(verb, s);
    QVERIFY(has(plan, Severity::Blocker, "migrate.local"));
    QVERIFY(plan.steps.empty());
}

BINOME_TEST(TstMigrateFindings)
#include "tst_migratefindings.moc"
