// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/risingfailures.h"
#include "core/model/health/health.h"
#include "core/model/health/readerproblems.h"
#include "core/parse/drbdconf.h"
#include "tests/testmain.h"
#include "tests/unit/pacemakerpair.h"
#include "tests/unit/sample.h"
#include "tests/unit/zfslisting.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using PacemakerPair::n1;
using PacemakerPair::n2;
using PacemakerPair::Outputs;
using Sample::node;
using Testing::pve1;
using Testing::pve2;
using Testing::ZfsPair;

namespace
{
// The second snapshot must have one problem more, apart from those that another one explains.
void addRow(const char *id, const ClusterSnapshot &before, const ClusterSnapshot &after,
            const char *excerpt)
{
    QTest::newRow(id) << before << after << QString::fromUtf8(id) << QString::fromUtf8(excerpt);
}

void addColumns()
{
    QTest::addColumn<ClusterSnapshot>("before");
    QTest::addColumn<ClusterSnapshot>("after");
    QTest::addColumn<QString>("id");
    QTest::addColumn<QString>("excerpt"); // of the title or the detail
}

void verifyRow()
{
    QFETCH(const ClusterSnapshot, before);
    QFETCH(const ClusterSnapshot, after);
    QFETCH(const QString, id);
    QFETCH(const QString, excerpt);
    const Problems known = PacemakerPair::freshHealth(before).problems;
    QStringList added;
    QString text;
    for (const Problem &problem : PacemakerPair::freshHealth(after).problems) {
        if (firstWith(known, &Problem::id, problem.id()))
            continue;
        if (problem.id() == id)
            text = logText(problem.title) + u'\n' + logText(problem.detail());
        if (problem.id() == id || problem.explainedBy.isEmpty())
            added << problem.id();
    }
    QCOMPARE(added.join(u' '), id);
    QVERIFY2(text.contains(excerpt), qPrintable(text));
}

// The disk of drbd1 on n1 has sectors of 512 bytes.
ClusterSnapshot withHostSettingsOfN2(const QByteArray &lines)
{
    const ClusterSnapshot pair = ZfsPair::withOutput(Outputs().snapshot(), n1, "host-settings",
                                                     "backing 1 512 /dev/sdb\nchecked yes\n");
    return ZfsPair::withOutput(pair, n2, "host-settings", lines + "\nchecked yes\n");
}

QByteArray safeDrbdResource(const QByteArray &name, const QByteArray &net = {})
{
    return "resource " + name + " { startup { wfc-timeout 60; } net { allow-two-primaries; " + net
        + " } disk { fencing resource-and-stonith; } handlers { fence-peer /f; } }\n";
}

ClusterSnapshot withDrbdFiles(const QByteArray &first, const QByteArray &second)
{
    ClusterSnapshot pair = Sample::healthy();
    for (const int id : {1, 2})
        pair.machines[node(id)].drbdConfig = Sample::observedFact(
            node(id), "drbd-config", parseDrbdConf(id == 1 ? first : second).value());
    return pair;
}

ClusterSnapshot withRepairOfR2(RepairStage stage, bool keptChanged)
{
    const RepairRecord record{.resource = ResourceName(u"r2"_s),
                              .number = 1,
                              .stage = stage,
                              .discarded = node(2),
                              .kept = node(1),
                              .keptChanged = keptChanged};
    ClusterSnapshot pair = Sample::healthy();
    for (const int id : {1, 2})
        pair.machines[node(id)].repairRecords
            = Sample::observedFact(node(id), "repair-records", RepairRecords{record});
    return pair;
}

// node2 has restarted, and counts only itself. node1 has seen its restart, or has not yet.
ClusterSnapshot withNode2Alone(int incarnationSeenByNode1)
{
    ClusterSnapshot pair = Sample::healthy();
    Machine &alone = pair.machines[node(2)];
    alone.quorum.value->memberCount = 1;
    alone.quorum.value->totalVotes = 2;
    alone.members.value = Members{{node(1), 1, MemberState::Dead, 0, {}},
                                  {node(2), 2, MemberState::Member, 12, {}}};
    pair.machines[node(1)].members.value->last().incarnation = incarnationSeenByNode1;
    return pair;
}

ClusterSnapshot withSharedStorageUsed(int percent)
{
    ClusterSnapshot pair = Testing::PvePair().snapshot();
    pair.machines[pve2].pveUsage
        = Sample::observedFact(pve2, "pve-usage",
                               PveUsage{.activeStorages = {u"shared"_s},
                                        .containerMemory = {},
                                        .usedPercent = {{u"shared"_s, percent}}});
    return pair;
}

ClusterSnapshot withPoolScan(ZfsScan scan)
{
    ClusterSnapshot pair = ZfsPair().snapshot();
    pair.machines[pve1].zfsReports.value = ZfsPoolReports{
        {.name = u"tank"_s, .disks = {{u"sda"_s, u"ONLINE"_s}}, .scan = scan, .scanPercent = 40}};
    return pair;
}

// On n1, where it runs.
ClusterSnapshot withFailCountOfApp(int count)
{
    const QByteArray history = "<resource_history id=\"app\" orphan=\"false\" migration-threshold=";
    return Outputs()
        .replace(history + "\"1\"",
                 history + "\"3\" fail-count=\"" + QByteArray::number(count) + "\"")
        .snapshot();
}
} // namespace

// Each row raises a problem through the whole assessment, beside a state without that problem.
class TstProblemCodes : public QObject
{
    Q_OBJECT
private slots:
    void hostSettings_data()
    {
        addColumns();
        const ClusterSnapshot sound = withHostSettingsOfN2("backing 1 512 /dev/sdb");
        const auto row = [&sound](const char *id, const char *line, const char *excerpt) {
            addRow(id, sound, withHostSettingsOfN2(line), excerpt);
        };
        row("health.host.dhcp:n2", "leased-address 192.0.2.2", "n2 gets the address 192.0.2.2");
        row("health.host.fenceHandler:n2", "outdated-handler /usr/lib/drbd/crm-fence-peer.sh",
            "crm-fence-peer.sh on n2 is too old");
        row("health.host.handlerRace:n2", "outdated-handler /usr/local/sbin/binome-crm-handler",
            "on n2 does not prefer");
        row("health.host.missingHandler:n2", "missing-handler /fence", "/fence is missing on n2");
        row("health.host.interface:n2", "shadowed-interface bond1", "bond1 on n2 does not start");
        row("health.host.libvirtGuests:n2", "libvirt-guests yes", "When n2 shuts down");
        row("health.host.unattendedUpgrades:n2", "unattended corosync", "by upgrading corosync");
        row("health.host.openDisk:n2", "open-disk /dev/sdb kvm[7]", "kvm[7] has it open");
        row("health.host.sectorSize:n2", "backing 1 4096 /dev/sdb", "4096-byte sectors on n2");
    }
    void hostSettings() { verifyRow(); }

    void drbd_data()
    {
        addColumns();
        const QByteArray r2 = safeDrbdResource("r2");
        const auto withR1
            = [&r2](const QByteArray &net) { return safeDrbdResource("r1", net) + r2; };
        const auto onBoth = [](const QByteArray &file) { return withDrbdFiles(file, file); };
        const QByteArray file = withR1("protocol C; after-sb-2pri disconnect;");
        const ClusterSnapshot sound = onBoth(file);
        addRow("C21:r1", sound, onBoth(withR1("protocol A;")), "with protocol A");
        addRow("C22:r1", sound, onBoth(withR1("after-sb-2pri violently-as0p;")), "violently-as0p");
        ClusterSnapshot single = onBoth(r2);
        for (const int id : {1, 2})
            single.machines[node(id)].drbd.value->resources.removeFirst();
        addRow("C24:r2", sound, single, "r2 is the only resource");
        addRow("drbd.differs:r1", sound, withDrbdFiles(file, withR1("max-buffers 8000;")),
               "differently on node1 and node2");
        const ClusterSnapshot repaired = withRepairOfR2(RepairStage::Finished, false);
        addRow("repair.unfinished:r2", repaired, withRepairOfR2(RepairStage::Verified, false),
               "Finish the repair");
        addRow("repair.keptChanged:r2", repaired, withRepairOfR2(RepairStage::Finished, true),
               "The data on node1");
    }
    void drbd() { verifyRow(); }

    void nodes_data()
    {
        addColumns();
        addRow("cman.halfjoined:node2", withNode2Alone(8), withNode2Alone(12),
               "node1 counts node2, but node2 counts only itself");
        const ClusterSnapshot pair = Outputs().snapshot();
        addRow("corosync.broken:n2", pair,
               ZfsPair::withOutput(pair, n2, "corosync-conf", "totem {\n cluster_name: pair\n"),
               "corosync.conf on n2 is invalid");
        const QByteArray hold
            = R"(<bans><ban id="binome-hold-app" resource="app" node="n2" weight="-1000000"/>)";
        addRow("node.held:n2", pair, Outputs().replace("<bans>", hold).snapshot(),
               "No resource starts on n2");
        ClusterSnapshot withoutPerl = pair;
        withoutPerl.machines[n2].providers << shellReaderId.toString();
        addRow("health.noPerl:n2", pair, withoutPerl, "does not work on n2");
        const auto withJobsError = [&pair](ErrorKind kind) {
            ClusterSnapshot failed = pair;
            failed.machines[n2].jobs.error = Error{kind, message("Input/output error"), {}};
            return failed;
        };
        addRow("job.unknown:n2", withJobsError(ErrorKind::Cancelled),
               withJobsError(ErrorKind::CommandFailed), "Input/output error");
    }
    void nodes() { verifyRow(); }

    void storage_data()
    {
        addColumns();
        addRow("storage.full:shared@pve2", withSharedStorageUsed(90), withSharedStorageUsed(100),
               "100 % of its space");
        addRow("pool.resilvering:tank@pve1", withPoolScan(ZfsScan::Scrubbing),
               withPoolScan(ZfsScan::Resilvering), "40 %");
        const Testing::ZfsListing source{.role = "owner"};
        addRow("replica.behind:101", Testing::withListings({}, source, {}),
               Testing::withListings({}, source, {.snapshot = 1200}),
               "on pve1 lacks the last replication");
    }
    void storage() { verifyRow(); }

    void aFailCountThatRisesIsARestart()
    {
        const QDateTime now = Testing::PvePair::at();
        RisingFailures failures;
        failures.record(withFailCountOfApp(1), now);
        failures.record(withFailCountOfApp(1), now);
        QVERIFY(failures.problems(now).isEmpty());
        failures.record(withFailCountOfApp(2), now);
        const Problems problems = failures.problems(now);
        QCOMPARE(problems.size(), 1);
        QCOMPARE(problems[0].id(), u"guest.restarted:app"_s);
        QCOMPARE(problems[0].node, n1);
        QVERIFY(failures.problems(now.addSecs(301)).isEmpty());
    }
};

BINOME_TEST(TstProblemCodes)
#include "tst_problemcodes.moc"
