// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/calendarevent.h"
#include "core/model/health/health.h"
#include "core/model/health/statusfindings.h"
#include "core/model/prediction/failuremodel.h"
#include "core/stack/pve/haservices.h"
#include "tests/testmain.h"
#include "tests/unit/pvepair.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
constexpr qint64 minute = 60;
constexpr qint64 hour = 3600;
constexpr qint64 day = 86400;

// Guest 101 runs on pve2 and is replicated to pve1. The nodes' clocks show Monday, 00:40.
PvePair replicatedGuestPair(qint64 age, const QByteArray &job = {}, const QByteArray &state = {})
{
    PvePair pair;
    pair.storage = "storage.cfg:zfspool: tank\nstorage.cfg:nfs: nas\nstorage.cfg:dir: local\n"
                   "replication.cfg:local: 101-0\nreplication.cfg:\ttarget pve1\n"
                   "replication.cfg:\t"
        + job + "\nnodes/pve2/qemu-server/101.conf:scsi0: tank:vm-101-disk-0,size=8G\n";
    const qint64 last = age < 0 ? 0 : PvePair::at().toSecsSinceEpoch() - age;
    pair.copies
        = R"({"101":{"local/pve1":{"last_sync":)" + QByteArray::number(last) + state + "}}}";
    return pair;
}

GuestFate fateOf101(const PvePair &pair)
{
    const ClusterSnapshot now = pair.snapshot();
    return FailureModel(now, {}).predict({{FailureKind::Hang, pve2}}).guests.last();
}
} // namespace

// The facts of Proxmox VE that decide whether a guest restarts on the other node.
class TstPveFailover : public QObject
{
    Q_OBJECT
private slots:
    void schedulesAreEvaluated_data();
    void schedulesAreEvaluated();
    void replicasAreJudgedBySchedule_data();
    void replicasAreJudgedBySchedule();
    void failoverChecksEveryVolume_data();
    void failoverChecksEveryVolume();
    void survivorNeedsItsHaServices_data();
    void survivorNeedsItsHaServices();
    void waitingGuestsNeedTheHaServices();
    void noRestartIsAnnouncedWithoutHaServices();
    void idleManagerIsHealthy();
    void aStoppedGuestOnTheSurvivorIsReportedEvenWithoutABmc();
    void watchdogIsArmedOnlyWhileTheLrmIsActive();
    void missingRightsAreNamed();
    void earlierRecordingsStillOpen();
    void timeIncludesTheDateUnlessToday();
};

void TstPveFailover::schedulesAreEvaluated_data()
{
    QTest::addColumn<QString>("schedule");
    // The next run after Wednesday 2026-03-04 10:20, or empty if the schedule is invalid.
    QTest::addColumn<QString>("next");
    const auto row = [](const char *schedule, const char *next) {
        QTest::newRow(schedule) << QString::fromLatin1(schedule) << QString::fromLatin1(next);
    };
    row("*/15", "03-04 10:30");
    row("5", "03-04 11:05");
    row("*/2:00", "03-04 12:00");
    row("2,22:30", "03-04 22:30");
    row("1/12:0/15", "03-04 13:00");
    row("mon..fri 7..9:*/15", "03-05 07:00");
    row("Fri..Mon", "03-06 00:00");
    row("sun 01:00:30", "03-08 01:00");
    row("sat *-1..7 15:00", "03-07 15:00");
    row("2026-10-21 01:00", "10-21 01:00");
    row("hourly", "03-04 11:00");
    row("quarterly", "04-01 00:00");
    row("daily UTC", "03-05 01:00");
    for (const char *bad : {"61", "*/0", "9..3", "someday", "mon 0 0", "25:00", "1-2-3-4", " "})
        row(bad, "");
}

void TstPveFailover::schedulesAreEvaluated()
{
    QFETCH(QString, schedule);
    QFETCH(QString, next);
    const std::optional<CalendarEvent> event = CalendarEvent::parse(schedule);
    QCOMPARE(event.has_value(), !next.isEmpty());
    if (!event)
        return;
    const QDateTime run
        = event->nextRunAfter(QDateTime::fromString(u"2026-03-04T10:20:00+01:00"_s, Qt::ISODate));
    QCOMPARE(run.toOffsetFromUtc(3600).toString(u"MM-dd HH:mm"_s), next);
    QCOMPARE(event->lastRunUntil(run.addSecs(30)), run);
}

void TstPveFailover::replicasAreJudgedBySchedule_data()
{
    QTest::addColumn<qint64>("age"); // negative if never replicated
    QTest::addColumn<QByteArray>("job");
    QTest::addColumn<QByteArray>("state");
    QTest::addColumn<Fate>("fate");
    QTest::addColumn<QString>("reason");
    const auto row = [](const char *name, qint64 age, const char *job, const char *state, Fate fate,
                        const char *reason) {
        QTest::newRow(name) << age << QByteArray(job) << QByteArray(state) << fate
                            << QString::fromUtf8(reason);
    };
    using enum Fate;
    row("on schedule", 10 * minute, "", "", Restarts, "10 min old");
    row("nine days", 9 * day, "", "", RestartsOnOldData, "is 9 day");
    row("two runs missed", 40 * minute, "", "", RestartsOnOldData, "40 min old");
    row("long runs", 40 * minute, "", R"(,"duration":1200.5,"pid":7)", Restarts, "40 min old");
    row("daily", 20 * hour, "schedule 04:40", "", Restarts, "20 h old");
    row("daily, missed", 44 * hour, "schedule 04:40", "", RestartsOnOldData, "44 h old");
    row("over the weekend", 54 * hour - 5 * minute, "schedule mon..fri 8..18:*/15", "", Restarts,
        "is 2 day");
    row("stuck since Friday noon", 60 * hour, "schedule mon..fri 8..18:*/15", "", RestartsOnOldData,
        "is 2 day");
    row("unknown schedule", minute, "schedule full moon", "", Unknown, "full moon");
    row("disabled", minute, "disable 1", "", RestartsOnOldData, "its job is disabled");
    row("failing", day, "", R"(,"fail_count":9,"error":"No common base snapshot")",
        RestartsOnOldData, "No common base snapshot");
    row("first run", -1, "", R"(,"pid":7)", StaysDown, "the first replication is still running");
    row("first run failed", -1, "", R"(,"fail_count":1,"error":"out of space")", StaysDown,
        "out of space");
}

void TstPveFailover::replicasAreJudgedBySchedule()
{
    QFETCH(qint64, age);
    QFETCH(QByteArray, job);
    QFETCH(QByteArray, state);
    QFETCH(Fate, fate);
    QFETCH(QString, reason);
    const PvePair pair = replicatedGuestPair(age, job, state);
    const GuestFate guest = fateOf101(pair);
    QCOMPARE(guest.fate, fate);
    const Verdict data = healthOf(pair.snapshot()).data;
    QCOMPARE(data.state == VerdictState::Ok, fate == Fate::Restarts);
    const auto english = [](const Message &text) { return rendered(text, QLocale::c()); };
    QVERIFY2(english(data.reason).contains(reason), qPrintable(english(data.reason)));
    QVERIFY2(fate == Fate::Restarts || english(guest.why).contains(reason),
             qPrintable(english(guest.why)));
}

void TstPveFailover::failoverChecksEveryVolume_data()
{
    QTest::addColumn<QByteArray>("line");
    QTest::addColumn<bool>("starts");
    const auto row
        = [](const char *line, bool starts) { QTest::newRow(line) << QByteArray(line) << starts; };
    row("scsi1: tank:vm-101-disk-1,replicate=0", false);
    row("scsi1: replicate=no,file=tank:vm-101-disk-1", false);
    row("scsi1: tank:vm-101-disk-1,replicate=1", true);
    row("scsi1: tank:base-9000-disk-0/vm-101-disk-1", true);
    row("scsi1: nas:101/vm-101-disk-1.raw,replicate=0", true);
    row("scsi1: tank:vm-999-disk-0", false); // another guest owns it
    row("scsi1: /dev/disk/by-id/one", false);
    row("scsi1: /dev/disk/by-id/one,shared=1", true);
    row("efidisk0: local:101/vm-101-disk-1.raw,efitype=4m", false);
    row("tpmstate0: local:101/vm-101-disk-1.raw,version=v2.0", false);
    row("efidisk0: tank:vm-101-disk-1", true);
    row("ide2: local:iso/debian.iso,media=cdrom", false);
    row("ide2: local:101/vm-101-cloudinit.qcow2,media=cdrom", true);
    row("mp0: tank:subvol-101-disk-1,mp=/srv", true);
    row("mp0: mp=/srv,volume=tank:subvol-101-disk-1,replicate=0", false);
    row("mp0: /mnt/data,mp=/srv", false);
    row("mp0: /mnt/data,mp=/srv,shared=1", true);
}

void TstPveFailover::failoverChecksEveryVolume()
{
    QFETCH(QByteArray, line);
    QFETCH(bool, starts);
    PvePair pair = replicatedGuestPair(minute);
    pair.storage += "nodes/pve2/qemu-server/101.conf:" + line + '\n';
    const GuestFate guest = fateOf101(pair);
    QCOMPARE(guest.fate, starts ? Fate::Restarts : Fate::StaysDown);
    QVERIFY(starts || logText(guest.why).toUtf8().contains(line.first(line.indexOf(':'))));
}

void TstPveFailover::survivorNeedsItsHaServices_data()
{
    QTest::addColumn<QByteArray>("lrm");
    QTest::addColumn<QByteArray>("more");
    QTest::addColumn<VerdictState>("state");
    QTest::addColumn<QString>("words");
    const auto row
        = [](const QByteArray &lrm, const char *more, VerdictState state, const char *words) {
              QTest::newRow(words) << lrm << QByteArray(more) << state << QString::fromUtf8(words);
          };
    using enum VerdictState;
    const QByteArray waiting = "wait_for_agent_lock";
    row(PvePair::lrmStatus(waiting), "", Ok, "are running on pve1");
    row(PvePair::lrmStatus(waiting, "active", 5 * hour), "", Warning,
        "not reported its status for 5 h");
    row(PvePair::lrmStatus(waiting, "restart"), "", Warning, "restart");
    row(PvePair::lrmStatus("lost_agent_lock"), "", Warning, "lost its lock");
    row(PvePair::lrmStatus("active", "maintenance"), "", Warning, "in maintenance");
    row(PvePair::lrmStatus(waiting), "stopped pve-ha-crm\n", Warning, "pve-ha-crm is not running");
    row(PvePair::lrmStatus(waiting), "stopped watchdog-mux\n", Warning, "watchdog-mux");
    row("", "", Unknown, "has not reported the status of pve-ha-lrm");
    row("{\"time", "", Unknown, "pve1 has not reported the status");
}

void TstPveFailover::survivorNeedsItsHaServices()
{
    QFETCH(QByteArray, lrm);
    QFETCH(QByteArray, more);
    QFETCH(VerdictState, state);
    QFETCH(QString, words);
    PvePair pair;
    pair.lrm[0] = lrm;
    pair.moreHaLines = more;
    const Consequence services = haDaemonReadinessOf(pve1, pair.snapshot());
    QCOMPARE(services.state, state);
    QVERIFY2(logText(services.text).contains(words), qPrintable(logText(services.text)));
    QCOMPARE(stateOf(fateOf101(pair).fate), state);
}

void TstPveFailover::waitingGuestsNeedTheHaServices()
{
    PvePair pair;
    pair.running[0] = pair.running[1] = "";
    pair.serviceStates = {"freeze", "freeze"};
    const auto stateAfterLoss = [&pair] {
        const ClusterSnapshot now = pair.snapshot();
        return FailureModel(now, {}).predict({{FailureKind::Hang, pve2}}).state;
    };
    QCOMPARE(stateAfterLoss(), VerdictState::Ok);
    pair.moreHaLines = "stopped pve-ha-crm\n";
    QCOMPARE(stateAfterLoss(), VerdictState::Warning);
    pair.haRules = "vm: 100\n\tstate stopped\nvm: 101\n\tstate stopped";
    QCOMPARE(stateAfterLoss(), VerdictState::Warning);
}

void TstPveFailover::noRestartIsAnnouncedWithoutHaServices()
{
    PvePair pair;
    pair.dead = pve2;
    QVERIFY(!urgentProblem(pair.snapshot(), PvePair::at()).value().nextStep.isEmpty());
    pair.moreHaLines = "stopped pve-ha-crm\n";
    ClusterSnapshot now = pair.snapshot();
    const Problem failure = urgentProblem(now, PvePair::at()).value();
    QCOMPARE(failure.state, VerdictState::Bad);
    QVERIFY(logText(failure.nextStep).startsWith(u"They restart only once the HA services run"));

    now.machines[pve2].order.emplace().off = true;
    QVERIFY(!urgentProblem(now, PvePair::at()));
}

void TstPveFailover::idleManagerIsHealthy()
{
    PvePair pair;
    pair.services = " ";
    pair.managerTime -= day;
    QCOMPARE(haDaemonReadinessOf(pve1, pair.snapshot()).state, VerdictState::Ok);
    QCOMPARE(fateOf101(pair).fate, Fate::Unprotected);
    Verb verb;
    verb.kind = VerbKind::ManageGuest;
    verb.vmid = 100;
    QVERIFY(!planVerb(verb, pair.snapshot()).blocked());
    pair.haRules = "vm: 101\n\tstate started\n"; // HA has a guest, but its status stays old
    QCOMPARE(haDaemonReadinessOf(pve1, pair.snapshot()).state, VerdictState::Warning);
    QVERIFY(PvePair::found(healthOf(pair.snapshot()), u"pve.services"_s));
}

void TstPveFailover::watchdogIsArmedOnlyWhileTheLrmIsActive()
{
    PvePair pair;
    pair.services = PvePair::service("vm:101", "pve1", "stopped", ""); // 100 runs outside HA
    pair.dead = pve2;
    pair.thirdVote = "A,NV,NMW";
    for (const bool armed : {true, false}) {
        pair.lrm[0] = PvePair::lrmStatus(armed ? "active" : "wait_for_agent_lock");
        const ClusterSnapshot now = pair.snapshot();
        QCOMPARE(kindOf(now).stopsWithoutQuorum(*guestWithId(100, now), now), armed);
        QCOMPARE(logText(urgentProblem(now, PvePair::at())->nextStep).contains(u"self-fence"),
                 armed);
    }
}

void TstPveFailover::missingRightsAreNamed()
{
    ProbeResult denied = answer(u"pve-ha"_s, {}, 2, "grep: .members: Permission denied\n");
    denied.machine = pve1;
    ProbeResult quorum = answer(u"corosync-quorum"_s, {}, 1, "Cannot initialize CMAP service\n");
    quorum.machine = pve1;
    const ClusterSnapshot now = applied(PvePair().snapshot(), {patchOf(denied), patchOf(quorum)});
    const Health health = healthOf(now);
    QVERIFY(PvePair::found(health, u"pve.permissions"_s));
    QCOMPARE(health.nextFailure.state, VerdictState::Unknown);
    for (const Finding &finding : statusFindingsOf(health, now))
        QVERIFY(!logText(finding.text).contains(u"not in the cluster"_s));
}

void TstPveFailover::earlierRecordingsStillOpen()
{
    const auto status = valueOf<PveHaStatus>(
        patchOf(answer(u"pve-ha"_s,
                       "old\n{\"timestamp\":5,\"node_status\":{},\"service_status\":{}}\n"
                       "group: here\n\tnodes pve1\n")));
    QVERIFY(status && status->old);
    QCOMPARE(status->rules.size(), 1);
    ProbeResult copies = answer(u"pve-copies"_s, R"({"100":{"local/pve2":{"last_sync":5}}})");
    copies.at = PvePair::at();
    QCOMPARE(valueOf<PveReplicationRuns>(patchOf(copies))->value(0).readAt, PvePair::at());
}

void TstPveFailover::aStoppedGuestOnTheSurvivorIsReportedEvenWithoutABmc()
{
    PvePair pair;
    pair.dead = pve2;
    pair.running[0].clear();
    const QList<GuestView> guests = guestsOf(pair.snapshot());
    QCOMPARE(guests.first().state, GuestState::Stopped);
    QCOMPARE(guests.last().state, GuestState::Unknown); // its file is still on the lost node
    QCOMPARE(healthOf(pair.snapshot()).service.state, VerdictState::Bad);
}

void TstPveFailover::timeIncludesTheDateUnlessToday()
{
    QCOMPARE(logText(message("%1", {QDateTime(QDate(2020, 3, 4), QTime(5, 6, 7))})),
             u"2020-03-04 05:06:07"_s);
    const QDate today = QDate::currentDate();
    const QString noon = logText(message("%1", {QDateTime(today, QTime(12, 0))}));
    QVERIFY(noon == u"12:00:00" || today != QDate::currentDate());
}

BINOME_TEST(TstPveFailover)
#include "tst_pvefailover.moc"
