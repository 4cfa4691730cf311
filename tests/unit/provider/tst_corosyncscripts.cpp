// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/testmain.h"
#include "tests/unit/machineroot.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

// The probes for Proxmox VE 4-9 and Pacemaker, in each shell and with the tools of each release.
class TstCorosyncScripts : public QObject
{
    Q_OBJECT
private slots:
    void eachPacemakerReleaseIsProbed_data() { addShells(); }
    void eachPacemakerReleaseIsProbed();
    void aStoppedPacemakerIsAValidResult_data() { addShells(); }
    void aStoppedPacemakerIsAValidResult();
    void eachCorosyncReleaseIsProbed_data() { addShells(); }
    void eachCorosyncReleaseIsProbed();
    void onlyConstraintsAreReadFromTheCib_data() { addShells(); }
    void onlyConstraintsAreReadFromTheCib();
    void cibVersionsShowWhenAnAttributeWasSet_data() { addShells(); }
    void cibVersionsShowWhenAnAttributeWasSet();
    void theJournalIsReadOnlyWhileAModeIsSet_data() { addShells(); }
    void theJournalIsReadOnlyWhileAModeIsSet();
    void managerStatusIsReadInBlocks_data() { addShells(); }
    void managerStatusIsReadInBlocks();
    void haRulesAreReadWithTheManagerStatus_data() { addShells(); }
    void haRulesAreReadWithTheManagerStatus();
    void haProbeReadsDaemonsAndShutdownPolicy_data() { addShells(); }
    void haProbeReadsDaemonsAndShutdownPolicy();
    void replicationProbesReadClockScheduleAndVolumes_data() { addShells(); }
    void replicationProbesReadClockScheduleAndVolumes();
};

namespace
{
template <typename T>
std::optional<T> probedFact(const Box &box, const QString &probe, const QString &shell)
{
    const Run run = box.run(probe, shell);
    return valueOf<T>(probeOf(probe)->read(answer(probe, run.output, run.exitCode, run.errors)));
}
} // namespace

void TstCorosyncScripts::eachPacemakerReleaseIsProbed()
{
    QFETCH(QString, shell);
    const Box box;
    box.command(u"crm_mon"_s, R"([ "$*" = "--output-as=xml -1" ] || exit 64
echo '<pacemaker-result><nodes><node name="new"/></nodes><status code="0"/></pacemaker-result>')");
    QCOMPARE(probedFact<PacemakerStatus>(box, u"crm-mon"_s, shell)->nodes[0].name.text(), u"new"_s);
    box.command(u"crm_mon"_s, R"(if [ "$*" = --as-xml ]
then echo '<crm_mon version="1.1.24"><nodes><node name="old"/></nodes></crm_mon>'
else echo 'crm_mon - Provides a summary'; fi)");
    QCOMPARE(probedFact<PacemakerStatus>(box, u"crm-mon"_s, shell)->nodes[0].name.text(), u"old"_s);
}

void TstCorosyncScripts::aStoppedPacemakerIsAValidResult()
{
    QFETCH(QString, shell);
    const Box box;
    box.command(u"crm_mon"_s,
                R"(echo '<pacemaker-result><status code="102" message="Not connected"/>'
echo '</pacemaker-result>'; exit 102)");
    QCOMPARE(probedFact<PacemakerStatus>(box, u"crm-mon"_s, shell)->answer.code, 102);
    box.command(u"crm_mon"_s, "echo 'no permission' >&2; exit 4");
    QCOMPARE(box.run(u"crm-mon"_s, shell).exitCode, 4);
}

void TstCorosyncScripts::eachCorosyncReleaseIsProbed()
{
    QFETCH(QString, shell);
    const Box box;
    box.command(u"corosync-cfgtool"_s, R"([ "$1" = -s ] || exit 0
printf 'Printing ring status.\nLocal node ID 1\nRING ID 0\n\tid\t= 192.0.2.1\n'
printf '\tstatus\t= ring 0 active with no faults\n')");
    QCOMPARE(probedFact<CorosyncLinks>(box, u"corosync-links"_s, shell)->peers.size(), 1);
    box.command(u"corosync-cfgtool"_s, R"([ "$1" = -n ] || exit 64
printf 'Local node ID 1, transport knet\nnodeid: 2 reachable\n')");
    QCOMPARE(probedFact<CorosyncLinks>(box, u"corosync-links"_s, shell)->transport, u"knet"_s);
    box.command(u"corosync-cmapctl"_s, R"([ "$1" = runtime.totem.pg.mrp.srp.members ] || exit 0
echo "$1.2.config_version (u64) = 7")");
    QCOMPARE(probedFact<CorosyncVersions>(box, u"corosync-versions"_s, shell)->running.value(2),
             7U);
    box.command(u"corosync-cmapctl"_s, "exit 1"); // corosync 2 has no -m
    QVERIFY(!probedFact<CorosyncLinkStats>(box, u"corosync-link-stats"_s, shell));
    box.command(u"corosync-cmapctl"_s, R"([ "$*" = "-m stats stats.knet.node" ] || exit 1
echo 'stats.knet.node2.link0.up_count (u32) = 7')");
    QCOMPARE(probedFact<CorosyncLinkStats>(box, u"corosync-link-stats"_s, shell)->links[0].lost,
             7U);
    box.command(u"corosync-cfgtool"_s, "exit 1");
    QCOMPARE(box.run(u"corosync-links"_s, shell).exitCode, 1);
}

void TstCorosyncScripts::onlyConstraintsAreReadFromTheCib()
{
    QFETCH(QString, shell);
    const Box box;
    QVERIFY(probedFact<PacemakerPins>(box, u"pacemaker-pins"_s, shell)->isEmpty());
    box.write(u"/var/lib/pacemaker/cib/cib.xml"_s, R"(<cib>
  <nvpair id="bmc-password" name="password" value="hunter2"/>
      <rsc_location id="web-home" rsc="web" score="100" node="n1"/>
      <rsc_location id="cli-prefer-web" rsc="web" role="Started" node="n2" score="INFINITY"/>
      <rsc_location id="cli-prefer-db" rsc="db" role="Started">
        <rule id="cli-prefer-rule-db" score="INFINITY" boolean-op="and"/>
      </rsc_location>
</cib>
)");
    QVERIFY(!box.run(u"pacemaker-pins"_s, shell).output.contains("hunter2"));
    const PacemakerPins pins = *probedFact<PacemakerPins>(box, u"pacemaker-pins"_s, shell);
    QCOMPARE(pins, (PacemakerPins{{u"web"_s, NodeName(u"n2"_s)}, {u"db"_s, {}}}));
}

void TstCorosyncScripts::cibVersionsShowWhenAnAttributeWasSet()
{
    QFETCH(QString, shell);
    const Box box;
    const QString probe = u"pacemaker-versions"_s;
    QVERIFY(probedFact<CibVersions>(box, probe, shell)->set.isEmpty());
    box.write(u"/var/lib/pacemaker/cib/cib.xml"_s, "<cib>\n</cib>\n");
    QVERIFY(probedFact<CibVersions>(box, probe, shell)->set.isEmpty());
    const QByteArray set = R"(<cib>
  <nvpair id="bmc-password" name="password" value="hunter2"/>
  <nvpair id="nodes-2-standby" name="standby" value="on"/>
</cib>
)";
    box.write(u"/var/lib/pacemaker/cib/cib.xml"_s, set);
    box.write(u"/var/lib/pacemaker/cib/cib-7.raw"_s, set);
    QVERIFY(!box.run(probe, shell).output.contains("hunter2"));
    const CibVersions versions = *probedFact<CibVersions>(box, probe, shell);
    QVERIFY(findSettingStart(u"nodes-2-standby"_s, versions).has_value());
}

void TstCorosyncScripts::theJournalIsReadOnlyWhileAModeIsSet()
{
    QFETCH(QString, shell);
    const Box box;
    const QString probe = u"pve-modes"_s;
    const QString status = u"/etc/pve/ha/manager_status"_s;
    box.command(u"journalctl"_s,
                "echo \"5.1 a pve-ha-crm[1]: node 'b': state changed from 'online' => "
                "'maintenance'\"");
    QVERIFY(probedFact<PveModeChanges>(box, probe, shell)->list.isEmpty());
    box.write(status, R"({"node_status":{"a":"online","b":"online"}})");
    QVERIFY(probedFact<PveModeChanges>(box, probe, shell)->list.isEmpty());
    box.write(status, R"({"node_status":{"a":"online","b":"maintenance"}})");
    QCOMPARE(probedFact<PveModeChanges>(box, probe, shell)->list.size(), 1);
    box.command(u"journalctl"_s, "exit 1"); // no matching journal lines
    QVERIFY(probedFact<PveModeChanges>(box, probe, shell)->list.isEmpty());
}

// Each read is a round trip to pmxcfs. The kernel adds a child's reads to its parent's count.
void TstCorosyncScripts::managerStatusIsReadInBlocks()
{
    if (!QFile::exists(u"/proc/self/io"_s))
        QSKIP("this kernel does not count system calls");
    QFETCH(const QString, shell);
    const Box box;
    box.write(u"/etc/pve/ha/manager_status"_s,
              '{' + QByteArray(20'000, ' ') + R"("node_status":{"b":"maintenance"}})");
    box.command(u"journalctl"_s, "grep syscr /proc/$PPID/io");
    const int reads = box.run(u"pve-modes"_s, shell).output.split(':').last().toInt();
    QVERIFY2(reads > 0 && reads < 200, QByteArray::number(reads).constData());
}

void TstCorosyncScripts::haRulesAreReadWithTheManagerStatus()
{
    QFETCH(QString, shell);
    const Box box;
    box.write(
        u"/etc/pve/ha/manager_status"_s,
        R"({"timestamp":1700000000,"node_status":{},"service_status":{},"master_node":"pve1"})");
    box.write(u"/etc/pve/.members"_s, "{}\n");
    box.write(u"/etc/pve/ha/resources.cfg"_s, "vm: 100\n\tgroup here\n\tstate started\n");
    box.write(u"/etc/pve/ha/groups.cfg"_s, "group: here\n\tnodes pve1\n\trestricted 1");
    const std::optional<PveHaStatus> status = probedFact<PveHaStatus>(box, u"pve-ha"_s, shell);
    QVERIFY(status && status->old);
    QCOMPARE(status->rules.size(), 1);
    QCOMPARE(status->rules[0].services, QList<ServiceName>{ServiceName(u"vm:100"_s)});
    QCOMPARE(status->rules[0].priorities.keys(), QList<NodeName>{NodeName(u"pve1"_s)});
}

void TstCorosyncScripts::haProbeReadsDaemonsAndShutdownPolicy()
{
    QFETCH(QString, shell);
    const Box box;
    const QString probe = u"pve-ha"_s;
    QVERIFY(box.run(probe, shell).exitCode != 0); // pmxcfs is not mounted
    box.write(u"/etc/pve/.members"_s, "{\n\"cluster\": { \"nodes\": 2, \"quorate\": 1 },\n}\n");
    QVERIFY(probedFact<PveHaStatus>(box, probe, shell)->idle); // no guest was ever under HA
    box.write(u"/etc/pve/nodes/pve1/lrm_status"_s,
              R"({"timestamp":1000,"mode":"restart","state":"wait_for_agent_lock"})");
    box.write(u"/etc/pve/datacenter.cfg"_s,
              "http_proxy: http://me:hunter2@proxy\nha: shutdown_policy=migrate\n");
    QVERIFY(!box.run(probe, shell).output.contains("hunter2"));
    const std::optional<PveHaStatus> status = probedFact<PveHaStatus>(box, probe, shell);
    QVERIFY(status && status->stoppedUnits.isEmpty()); // systemd keeps no links here
    QCOMPARE(status->shutdownPolicy, PveShutdownPolicy::Migrate);
    QCOMPARE(status->lrms.size(), 1);
    QVERIFY(status->lrms[0].node.text() == u"pve1" && status->lrms[0].silentFor);
    const QString units = box.root() + u"/run/systemd/units/"_s;
    QVERIFY(QDir().mkpath(units));
    for (const QString &unit : {u"pve-cluster"_s, u"pve-ha-lrm"_s, u"watchdog-mux"_s})
        QVERIFY(QFile::link(u"0123"_s, units + u"invocation:"_s + unit + u".service"_s));
    QCOMPARE(probedFact<PveHaStatus>(box, probe, shell)->stoppedUnits,
             QStringList{u"pve-ha-crm"_s});
    box.write(u"/etc/pve/binome-stopped-guests"_s, "vm:100\nct:200\n");
    QCOMPARE(probedFact<PveHaStatus>(box, probe, shell)->awaitingClusterStart,
             (QList{ServiceName(u"vm:100"_s), ServiceName(u"ct:200"_s)}));
}

void TstCorosyncScripts::replicationProbesReadClockScheduleAndVolumes()
{
    QFETCH(QString, shell);
    const Box box;
    QVERIFY(probedFact<PveReplicationRuns>(box, u"pve-copies"_s, shell)->isEmpty());
    box.write(u"/var/lib/pve-manager/pve-replication-state.json"_s,
              R"({"100":{"local/pve2":{"last_sync":1000,"error":"a\nb"}}})");
    box.command(u"date"_s, "echo 'now 5000 -0330'");
    const PveReplicationRun copy
        = probedFact<PveReplicationRuns>(box, u"pve-copies"_s, shell)->value(0);
    QCOMPARE(copy.error, u"a\nb"_s);
    if (shell != u"busybox") // BusyBox may use its built-in date command
        QCOMPARE(copy.readAt.toString(Qt::ISODate), u"1969-12-31T21:53:20-03:30"_s);
    box.write(u"/etc/pve/replication.cfg"_s,
              "local: 100-0\n\ttarget pve2\n\tschedule mon..fri 22:30\n\n"
              "local: 101-0\n\ttarget pve2\n\tremove_job full\n");
    box.write(u"/etc/pve/nodes/pve1/qemu-server/100.conf"_s,
              "efidisk0: tank:vm-100-disk-0\ntpmstate0: tank:vm-100-disk-1\n");
    const std::optional<GuestStorage> files
        = probedFact<GuestStorage>(box, u"guest-storage"_s, shell);
    QCOMPARE(files->disks.size(), 2);
    QCOMPARE(files->copies.size(), 1);
    QCOMPARE(files->copies[0].schedule, u"mon..fri 22:30"_s);
}

BINOME_TEST(TstCorosyncScripts)
#include "tst_corosyncscripts.moc"
