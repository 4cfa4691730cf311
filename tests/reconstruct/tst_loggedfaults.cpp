// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/reconstruct/loggedlines.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

// Cases that cite a source are based on that public report, with names and times changed.
class TstLoggedFaults : public QObject
{
    Q_OBJECT
    static void addUnprovenClaims();
    static void addIncompleteLogs();
    static void addFences();
    static void addResourceFailures();
    static void addFaults();
    static void addLoneReports();

private slots:
    void theIncidentMatchesTheLogLines_data()
    {
        QTest::addColumn<QString>("lines");
        QTest::addColumn<QString>("expected");
        addUnprovenClaims();
        addIncompleteLogs();
        addFences();
        addResourceFailures();
        addFaults();
        addLoneReports();
    }

    void theIncidentMatchesTheLogLines()
    {
        QFETCH(QString, lines);
        QFETCH(QString, expected);
        QCOMPARE(Testing::summaryOfLines(lines), expected);
    }
};

void TstLoggedFaults::addUnprovenClaims()
{
    QTest::newRow("DRBD fences its peer")
        << u"a 01:59:50 kernel: d-con r0: helper command: /sbin/drbdadm fence-peer r0|"
           "a 01:59:58 fence_node[4]: fence b success|"
           "a 02:00:00 LOSS|"
           "b 02:02:00 BOOT|"
           "a 02:03:00 JOIN|"
           "b 02:03:00 JOIN"_s
        << u"01:59:57 to 02:03:00 b failed: DRBD on a lost its connection to b, and ran its fence "
           "handler."_s;
    QTest::newRow("an administrator fences before DRBD does")
        << u"a 01:59:57 kernel: d-con r0: helper command: /sbin/drbdadm fence-peer r0|"
           "a 01:59:58 fence_node[4]: fence b success|"
           "a 02:00:04 fence_node[5]: fence b success|"
           "a 02:00:00 LOSS|"
           "b 02:02:00 BOOT|"
           "a 02:03:00 JOIN|"
           "b 02:03:00 JOIN"_s
        << u"01:59:57 to 02:03:00 (planned) b was fenced: An administrator fenced b."_s;
    QTest::newRow("a stuck shutdown")
        << u"b 01:50:00 pve-ha-lrm[5]: got shutdown request with shutdown policy 'conditional'|"
           "a 02:00:00 LOSS|"
           "b 02:02:00 BOOT|"
           "a 02:03:00 JOIN|"
           "b 02:03:00 JOIN"_s
        << u"01:59:57 to 02:03:00 b failed: b was lost after a request to shut it down."_s;
    // ClusterLabs/pacemaker, pull request 1773
    QTest::newRow("corosync is stopped under Pacemaker")
        << u"b 02:00:00 corosync[7]: [SERV  ] Unloading all Corosync service engines.|"
           "a 02:00:00 corosync[7]: [QUORUM] Members[1]: 1|"
           "a 02:00:01 pacemaker-controld[9]: notice: Requesting fencing (reboot) of node b|"
           "b 02:02:00 BOOT|"
           "a 02:03:00 JOIN|"
           "b 02:03:00 JOIN"_s
        << u"01:59:57 to 02:03:00 b failed: The cluster service of b was stopped, and the other "
           "node treated that as a failure."_s;
    QTest::newRow("a split that looks orderly")
        << u"a 02:00:00 corosync[7]: [QUORUM] Members[1]: 1|"
           "b 02:00:01 corosync[7]: [QUORUM] Members[1]: 2|"
           "a 02:03:00 JOIN|"
           "b 02:03:00 JOIN"_s
        << u"02:00:00 to 02:03:00 Nodes lost contact: The nodes lost contact while both were "
           "running."_s;
    // HPE community, thread 4772086
    QTest::newRow("cman is killed")
        << u"b 02:00:00 corosync[7]: [CMAN  ] cman killed by node 1 because we rejoined the "
           "cluster without a full restart|"
           "a 02:00:01 corosync[7]: [QUORUM] Members[1]: 1|"
           "a 02:03:00 JOIN|"
           "b 02:03:00 JOIN"_s
        << u"02:00:01 to 02:03:00 b failed: The cluster service of b was killed by a cluster "
           "member. b left the cluster in an orderly shutdown."_s;
}

void TstLoggedFaults::addIncompleteLogs()
{
    // corosync/corosync, issue 371
    QTest::newRow("a crash without a lost token is no shutdown")
        << u"b 02:00:00 systemd[1]: corosync.service: Main process exited, code=killed, "
           u"status=6/ABRT|"
           "a 02:00:04 corosync[7]: [QUORUM] Members[1]: 1|"
           "b 02:20:00 BOOT|"
           "a 02:20:10 JOIN|"
           "b 02:20:10 JOIN"_s
        << u"02:00:01 to 02:20:10 b failed: corosync ended abnormally on b. b stopped responding without a shutdown."_s;
    // ClusterLabs/PAF, issue 80
    QTest::newRow("a node that is to be fenced has not shut down")
        << u"a 02:00:00 corosync[7]: [QUORUM] Members[1]: 1|"
           "a 02:00:08 stonith-ng[3]: error: Operation reboot of b by <no-one> for "
           "stonith_admin.cman.473@a.91: No such device|"
           "b 02:20:00 BOOT|"
           "a 02:20:10 JOIN|"
           "b 02:20:10 JOIN"_s
        << u"01:59:57 to 02:20:10 Fencing of b failed: b stopped responding without a shutdown. No fence device was available for b."_s;
    // ClusterLabs/resource-agents, issue 137
    QTest::newRow("a failed stop and a fence, without the scheduler's decision")
        << u"b 02:00:00 pacemaker-controld[9]: notice: Result of stop operation for db on b: not "
           u"installed|"
           "a 02:00:06 crmd[5]: notice: Peer b was terminated (reboot) by a for a: OK|"
           "a 02:00:09 LOSS|"
           "b 02:03:00 BOOT|"
           "a 02:03:10 JOIN|"
           "b 02:03:10 JOIN"_s
        << u"02:00:06 to 02:03:10 b failed: db failed to stop on b, and the node was then fenced."_s;
}

void TstLoggedFaults::addFences()
{
    QTest::newRow("a failed fence of a member")
        << u"a 02:00:00 pacemaker-schedulerd[8]: warning: Cluster node b will be fenced: db "
           "failed there|"
           "a 02:00:00 pacemaker-controld[9]: notice: Requesting fencing (reboot) of node b|"
           "a 02:00:20 pacemaker-fenced[6]: warning: fence_ipmilan[3] stderr: [ 2026-12-30 "
           "02:00:20,305 ERROR: Failed: Timed out waiting to power OFF ]|"
           "a 02:00:21 pacemaker-controld[9]: notice: Peer b was not terminated (reboot) by a on "
           "behalf of x: Error"_s
        << u"02:00:00 to 02:00:21 Fencing of b failed: Pacemaker decided to fence b: db failed "
           "there. The fence agent reported: Failed: Timed out waiting to power OFF"_s;
    QTest::newRow("unfencing and remote nodes")
        << u"a 02:00:00 crmd[9]: notice: Peer b was terminated (on) by a for a: OK|"
           "a 03:00:00 pacemaker-controld[9]: notice: Peer bundle-0 was terminated (reboot) by a "
           "on behalf of x: OK"_s
        << QString();
}

void TstLoggedFaults::addResourceFailures()
{
    QTest::newRow("Pacemaker 1.1.10")
        << u"a 02:00:00 crmd[9]: error: process_lrm_event: LRM operation web_monitor_10000 (12) "
           "Timed Out (timeout=20000ms)|"
           "a 02:00:05 crmd[9]: notice: process_lrm_event: LRM operation web_stop_0 (call=13, "
           "rc=0, cib-update=9, confirmed=true) ok|"
           "b 02:00:09 crmd[9]: notice: process_lrm_event: LRM operation web_start_0 (call=7, "
           "rc=0, cib-update=4, confirmed=true) ok"_s
        << u"02:00:00 to 02:00:09 web failed: The monitor of web failed on a: Timed Out "
           "(timeout=20000ms); web down ~02:00:00 to 02:00:09"_s;
    QTest::newRow("Pacemaker 1.1.13")
        << u"a 01:30:00 crmd[9]: notice: Operation db_monitor_0: not running (node=a, call=5, "
           "rc=7)|"
           "b 02:00:00 crmd[9]: notice: Operation db_promote_0: unknown error (node=b, call=9, "
           "rc=1)"_s
        << u"02:00:00 to 02:00:00 db failed: The promotion of db failed on b: unknown error"_s;
    QTest::newRow("rgmanager")
        << u"a 02:00:00 rgmanager[4]: start on pvevm \"100\" returned 1 (generic error)|"
           "b 02:00:30 rgmanager[4]: Service pvevm:100 started"_s
        << u"02:00:00 to 02:00:30 100 failed: 100 failed to start on a: 1 (generic error); 100 "
           "down ~02:00:00 to 02:00:30"_s;
    QTest::newRow("a fault precedes the failure")
        << u"a 01:59:30 multipathd[3]: mpatha: remaining active paths: 0|"
           "a 02:00:00 pacemaker-controld[9]: notice: Result of monitor operation for fs on a: "
           "error"_s
        << u"02:00:00 to 02:00:00 fs failed: a lost every path to mpatha. The monitor of fs "
           "failed on a: error"_s;
}

void TstLoggedFaults::addFaults()
{
    // ClusterLabs/pcs, issue 209
    QTest::newRow("corosync aborts")
        << u"b 01:59:57 systemd[1]: corosync.service: Main process exited, code=dumped, "
           "status=6/ABRT|"
           "a 02:00:00 LOSS|"
           "b 02:02:00 BOOT|"
           "a 02:03:00 JOIN|"
           "b 02:03:00 JOIN"_s
        << u"01:59:57 to 02:03:00 b failed: corosync ended abnormally on b. b stopped responding "
           "without a shutdown."_s;
    QTest::newRow("one incident for a cascade")
        << u"a 02:00:00 kernel: blk_update_request: I/O error, dev sda, sector 8|"
           "a 02:00:09 kernel: EXT4-fs (dm-1): Remounting filesystem read-only"_s
        << u"02:00:00 to 02:00:09 Fault logged on a: An I/O request to sda failed on a."_s;
    QTest::newRow("a pool loses a device")
        << u"a 02:00:00 zed[3]: eid=9 class=statechange pool='tank' vdev=sdb1 vdev_state=FAULTED"_s
        << u"02:00:00 to 02:00:00 Fault logged on a: The pool tank on a lost a device."_s;
    // ClusterLabs/resource-agents, issue 1654
    QTest::newRow("an NFS server is lost")
        << u"a 02:00:00 kernel: nfs: server nas not responding, timed out"_s
        << u"02:00:00 to 02:00:00 Fault logged on a: The NFS server nas did not respond to a."_s;
    QTest::newRow("harmless lines")
        << u"a 02:00:00 kernel: I/O error, dev sr0, sector 0|"
           "a 02:00:00 kernel: Memory cgroup out of memory: Killed process 7 (php)|"
           "a 02:00:00 kernel: traps: php[7] general protection fault ip:7f sp:7f error:0|"
           "a 02:00:00 systemd[1]: corosync.service: Main process exited, code=exited, "
           "status=0/SUCCESS"_s
        << QString();
}

void TstLoggedFaults::addLoneReports()
{
    const QString reminder
        = u" pacemaker-schedulerd[8]: warning: Unexpected result (error: [findif] failed) was recorded for monitor of vip:0 on a at Dec 30 02:00:00 2026|"_s;
    const QString reminders = u"b 02:00:01"_s + reminder + u"b 02:15:01"_s + reminder;
    // Microsoft's guide to Pacemaker on RHEL
    QTest::newRow("only the scheduler reports a failure")
        << reminders
        << u"02:00:01 to 02:15:01 Fault logged on b: The scheduler on b reported a failed operation of vip."_s;
    QTest::newRow("the scheduler repeats a known failure")
        << QString(
               reminders
               + u"a 02:00:00 pacemaker-controld[9]: notice: Result of monitor operation for vip on a: error"_s)
        << u"02:00:00 to 02:00:00 vip failed: The monitor of vip failed on a: error"_s;
    // ClusterLabs/fence-agents, issue 118
    QTest::newRow("only the scheduler of 1.1 reports a failure")
        << u"a 02:00:00 pengine[8]: warning: unpack_rsc_op_failure: Processing failed op migrate_to for web on a: unknown error (1)"_s
        << u"02:00:00 to 02:00:00 Fault logged on a: The scheduler on a reported a failed operation of web."_s;
    // ClusterLabs/pacemaker, pull request 3062
    QTest::newRow("only the fencer reports a failure")
        << u"a 02:00:00 pacemaker-fenced[6]: error: Operation 'reboot' targeting b by a for stonith_admin.16@a: Error occurred (complete)"_s
        << u"02:00:00 to 02:00:00 Fencing of b failed: The fence did not succeed."_s;
    QTest::newRow("only the fencer of 1.1 reports a fence")
        << u"a 02:00:00 stonith-ng[6]: notice: Operation reboot of b by a for crmd.9@a.4f: OK"_s
        << u"02:00:00 to 02:00:00 b was fenced: The logs do not show that b left the cluster."_s;
    QTest::newRow("only the HA manager reports a fence")
        << u"a 02:00:00 pve-ha-crm[6]: fencing: acknowledged - got agent lock for node 'b'"_s
        << u"02:00:00 to 02:00:00 b was fenced: The logs do not show that b left the cluster."_s;
    QTest::newRow("only the decision to fence")
        << u"a 02:00:00 pacemaker-schedulerd[8]: warning: Cluster node b will be fenced: peer is no longer part of the cluster"_s
        << u"02:00:00 to 02:00:00 Fencing of b was scheduled: Pacemaker decided to fence b: peer is no longer part of the cluster. The logs do not show the result."_s;
    QTest::newRow("harmless reports")
        << u"a 02:00:00 pacemaker-schedulerd[8]: warning: Unexpected result (not installed) was "
           u"recorded for probe of db on b at Dec 30 02:00:00 2026|"
           "a 02:00:00 pacemaker-schedulerd[8]: warning: Cluster node b will be fenced: peer has "
           "not been seen by the cluster|"
           "a 02:00:00 pacemaker-fenced[6]: notice: Operation 'on' targeting b by a for x@a: OK|"
           "a 02:00:00 kernel: mce: [Hardware Error]: Machine check events logged"_s
        << QString();
}

BINOME_TEST(TstLoggedFaults)
#include "tst_loggedfaults.moc"
