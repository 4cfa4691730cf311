// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/logs/loggedsymptoms.h"
#include "core/model/facts/firstof.h"
#include "tests/reconstruct/capturedlogs.h"
#include "tests/reconstruct/incidenttext.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// The node's script prints each line as a known line, as a possible symptom, or as both.
QByteArray withSymptomMarks(const QByteArray &log)
{
    return log + "\n==\n!" + QByteArray(log).replace("\n", "\n!");
}

// Each line is "HH:MM:SS PROGRAM: TEXT", in the log of node a.
QList<IncidentRecord> incidentsOnOneNode(const QStringList &lines)
{
    QByteArray log = "Dec 30 01:00:00 a corosync[7]: [QUORUM] Members[2]: 1 2\n";
    for (const QString &line : lines)
        log += u"Dec 30 %1 a %2\n"_s.arg(line.first(8), line.sliced(9)).toUtf8();
    LoggedCluster cluster(u"a"_s, u"b"_s);
    cluster.read(u"a"_s, withSymptomMarks(log));
    return cluster.incidents();
}

struct SymptomSample {
    const char *source;
    const char *program;
    const char *text;
};

// Lines with a source are from that public report, with the host names changed. The other lines
// follow the wording of their programs.
constexpr SymptomSample failureSamples[] = {
    {"ClusterLabs/pacemaker, pull request 334", "crmd",
     "warning: fail_incompletable_stonith: STONITHd failure resulted in un-runnable actions"},
    {"corosync/corosync, issue 455", "pengine",
     "warning: Forcing fencing-secondary away from a after 1 failures (max=1)"},
    {"ClusterLabs/resource-agents, issue 137", "VirtualDomain(vm4)",
     "ERROR: Configuration file /etc/libvirtcfg/vm4.xml does not exist or is not readable."},
    {"corosync/corosync, issue 666", "corosync", "[KNET  ] nsscrypto: Incorrect packet size."},
    {"ClusterLabs/sbd, pull request 76", "kernel", "sched: RT throttling activated"},
    {"openzfs/zfs, issue 16806", "kernel",
     "zio pool=ppool vdev=/dev/sdc1 error=5 type=2 offset=172666290176 size=131072 flags=180880"},
    {"corosync/corosync, issue 527", "corosync", "[KNET  ] link: host: 2 link: 0 is down"},
    {"Linux, bug 220057", "QEMU", "error: kvm run failed Bad address"},
    {"Microsoft's guide to Pacemaker on RHEL", "SAPInstance(web)",
     "ERROR: SAP Instance CP2-ASCS00 start failed: process msg_server MessageServer not running"},
    {"oetiker/znapzend, issue 338", "znapzend",
     "cannot receive incremental stream: dataset is busy"},
    {"iSCSI", "iscsid", "connection8:0 login rejected: initiator error - target not found (02/03)"},
    {"ring", "corosync", "[TOTEM ] Marking ringid 1 interface 10.0.1.1 FAULTY"},
    {"Cluster Suite", "clurgmgrd", "<warning> #68: Failed to start db2; return value: 1"},
    {"Heartbeat", "stonithd", "WARN: external_ipmi_start process (PID 22291) timed out (try 1)."},
    {"quorum disk", "qdiskd", "Error writing to quorum disk"},
    {"pmxcfs", "pmxcfs", "[status] crit: cpg_send_message failed: 9"},
    {"HA manager", "pve-ha-lrm", "loop take too long (64 seconds)"},
    {"pool", "pvestatd", "zfs error: cannot open 'tank': pool I/O is currently suspended"},
    {"checksum", "zed", "eid=18 class=checksum pool='tank' vdev=sda1 size=4096"},
    {"DRBD", "kernel", "block drbd0: [drbd0_worker/9] sock_sendmsg time expired, ko = 6"},
    {"adapter", "kernel", "igb 0000:02:00.0 eno3: igb: eno3 NIC Link is Down"},
    {"watchdog", "watchdog-mux", "client watchdog expired - disable watchdog updates"},
};

constexpr SymptomSample routineSamples[] = {
    {"agent warning", "pacemaker-fenced",
     "warning: fence_ipmilan[4] stderr: [ DeprecationWarning: 'pipes' is deprecated ]"},
    {"no fencing yet", "pacemaker-schedulerd",
     "error: Resource start-up disabled since no STONITH resources have been defined"},
    {"remote node", "pacemaker-controld", "notice: Node remote1 state is now lost"},
    {"guest agent", "pvedaemon",
     "VM 100 qmp command failed - VM 100 qmp command 'guest-ping' failed - got timeout"},
    {"early client", "corosync", "[QB    ] Denied connection, is not ready (24796-24800-23)"},
    {"probe on the passive node", "nfsserver(nfs)", "ERROR: nfs-mountd is not running"},
    {"firmware", "kernel", "ACPI Error: AE_NOT_EXIST, Returned by Handler for [IPMI]"},
    {"DRBD role", "kernel", "drbd r0: State change failed: Device is held open by someone"},
    {"other program", "nginx", "error: upstream failed"},
    {"one retransmission", "corosync", "[TOTEM ] Retransmit List: 1a 1b"},
};

template <size_t count> void addSymptomRows(const SymptomSample (&samples)[count])
{
    QTest::addColumn<QString>("program");
    QTest::addColumn<QString>("text");
    for (const SymptomSample &sample : samples)
        QTest::newRow(sample.source)
            << QString::fromLatin1(sample.program) << QString::fromLatin1(sample.text);
}

const QString serviceError = u" pmxcfs[4]: [quorum] crit: quorum_initialize failed: 2"_s;
} // namespace

class TstLoggedSymptoms : public QObject
{
    Q_OBJECT
private slots:
    void aFailureOpensAnIncidentThatQuotesIt_data() { addSymptomRows(failureSamples); }
    void aFailureOpensAnIncidentThatQuotesIt()
    {
        QFETCH(const QString, program);
        QFETCH(const QString, text);
        const QList<IncidentRecord> records
            = incidentsOnOneNode({u"02:00:00 %1: %2"_s.arg(program, text)});
        QCOMPARE(titlesAndCauses(records),
                 QStringList{u"Fault logged on a: %1 on a logged: %2"_s.arg(program, text)});
        QVERIFY(!records.first().causeIsStated);
    }

    void aRoutineLineOpensNothing_data() { addSymptomRows(routineSamples); }
    void aRoutineLineOpensNothing()
    {
        QFETCH(const QString, program);
        QFETCH(const QString, text);
        QCOMPARE(incidentsText(incidentsOnOneNode({u"02:00:00 %1: %2"_s.arg(program, text)})),
                 QString());
    }

    void aRepeatedSporadicWarningOpensAnIncident()
    {
        const QString line = u" corosync[7]: [TOTEM ] Retransmit List: 1a"_s;
        const QStringList lines{u"02:00:00"_s + line, u"02:00:01"_s + line + u" 1b"_s,
                                u"02:00:02"_s + line};
        QCOMPARE(incidentsOnOneNode(lines).size(), 1);
    }

    void theErrorsOfAnOrderlyRestartOpenNothing()
    {
        const QStringList lines{
            u"02:00:00 corosync[7]: [SERV  ] Unloading all Corosync service engines."_s,
            u"02:20:00"_s + serviceError, u"03:00:00 kernel: Linux version 6.8"_s,
            u"03:00:20"_s + serviceError};
        QCOMPARE(incidentsText(incidentsOnOneNode(lines)), QString());
    }

    void aServiceThatCannotStartIsReportedAtBoot()
    {
        const QStringList lines{
            u"02:00:00 corosync[7]: [SERV  ] Unloading all Corosync service engines."_s,
            u"03:00:00 kernel: Linux version 6.8"_s,
            u"03:00:20 corosync[7]: [MAIN  ] parse error in config: no nodelist"_s};
        QCOMPARE(incidentsOnOneNode(lines).size(), 1);
    }

    void aLateErrorIsQuotedInItsIncidentAndItsRepeatsOpenNothing()
    {
        const QString text = u"warning: Forcing db away from a after 1 failures (max=1)"_s;
        const QList<IncidentRecord> records = incidentsOnOneNode(
            {u"02:00:00 crmd[9]: notice: Result of start operation for db on a: error"_s,
             u"02:05:00 pengine[8]: "_s + text, u"02:20:00 pengine[8]: "_s + text});
        QCOMPARE(titlesAndCauses(records),
                 QStringList{u"db failed: db failed to start on a: error"_s});
        QVERIFY(firstWith(records.first().timeline, &TimelineEntry::quote, text));
    }

    void aChronicErrorStopsOpeningIncidents()
    {
        QStringList lines;
        for (int hour = 10; hour < 20; ++hour)
            lines << u"%1:00:00"_s.arg(hour) + serviceError;
        QCOMPARE(incidentsOnOneNode(lines).size(), 3);
    }

    void aFaultThatWasSeenLiveIsNotListedAgain()
    {
        const IncidentRecord logged = incidentsOnOneNode({u"02:00:00"_s + serviceError}).value(0);
        IncidentRecord observed;
        observed.from = logged.from.addSecs(60);
        QVERIFY(repeatsKnownIncident(logged, {observed}));
        observed.from = logged.from.addSecs(-3600);
        QVERIFY(!repeatsKnownIncident(logged, {observed, logged}));
    }
};

BINOME_TEST(TstLoggedSymptoms)
#include "tst_loggedsymptoms.moc"
