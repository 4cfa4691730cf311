// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/stacks.h"
#include "tests/fakecluster/fakebmc.h"
#include "tests/testmain.h"
#include "tests/unit/collectrig.h"

#include <QTest>

using namespace CollectTests;
using namespace Core;
using namespace Testing;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace
{
const QByteArray conf = R"(<?xml version="1.0"?>
<cluster name="c" config_version="1"><clusternodes>
<clusternode name="node1" nodeid="1" votes="1"><fence><method name="1"><device name="bmc1"/></method></fence></clusternode>
</clusternodes><fencedevices>
<fencedevice name="bmc1" agent="fence_ipmilan" ipaddr="192.0.2.7" login="op" passwd="tr0ub4dor" lanplus="1"/>
</fencedevices></cluster>
)";
} // namespace

class TstCollector : public QObject
{
    Q_OBJECT
private slots:
    void factsComeFromEveryChannel();
    void changedOutputIsPublishedAndUnchangedIsNot();
    void shortPeriodsStayAlignedAfterAnExtraPoll();
    void aProviderThatAppearsLaterIsProbed();
    void aShellThatStartsSlowlyIsWaitedFor();
    void unresponsiveMachineIsNotReportedDown();
    void aConsoleStallIsNotReportedAsAMachineFailure();
    void pollingResumesAfterAStall();
    void aSlowReplyDelaysTheNextPollEqually();
    void lostMachineReconnectsAutomatically();
    void refusedMachineIsNotTriedAgain();
    void aPendingUserPromptIsAwaited();
    void hungProbeIsOverdueAndOthersContinue();
    void failingCommandKeepsTheLastValue();
    void largeOutputIsReadByAWorker();
    void noChannelIsOpenedWhileIdle();
    void powerIsPolledOncePasswordsAreKnown();
    void powerIsPolledAtOnceWhenANodeIsLost();
    void closingDuringABmcQueryDoesNotCrash();
    void aReplicationChangeTriggersALogProbe();
    void secretsStayOutOfTheEvidence();
    void aFastChannelTimeoutDoesNotBlockOtherProbes();
};

void TstCollector::factsComeFromEveryChannel()
{
    Rig rig({provider(u"fast"_s, ProbeChannel::Fast), provider(u"slow"_s, ProbeChannel::Slow),
             provider(u"heavy"_s, ProbeChannel::Heavy), provider(u"absent"_s, ProbeChannel::Slow)});
    rig.files.write(u"/slow"_s, "up 2\n");
    rig.files.write(u"/heavy"_s, "up 3\n");
    QVERIFY(rig.started());
    QCOMPARE(rig.contact(), ContactState::Connected);
    QCOMPARE(rig.machine().providers, QStringList({u"fast"_s, u"slow"_s, u"heavy"_s}));
    for (const QString &id : {u"fast"_s, u"slow"_s, u"heavy"_s})
        QVERIFY2(rig.store.lastSeen(node1, ProbeId(id)), qPrintable(id));
    QVERIFY(!rig.store.lastSeen(node1, ProbeId(u"absent"_s)));
    QCOMPARE(rig.store.evidence(node1, ProbeId(u"slow"_s)).output, QByteArray("up 2\n"));
}

void TstCollector::changedOutputIsPublishedAndUnchangedIsNot()
{
    Rig rig;
    QVERIFY(rig.started());
    QCOMPARE(rig.uptime(), 1);
    const int before = rig.publications;
    const int answers = int(rig.observed.size());
    QVERIFY(rig.within(5s, [&] { return rig.observed.size() >= answers + 3; }));
    QCOMPARE(rig.publications, before);
    rig.files.write(u"/fast"_s, "up 7\n");
    QVERIFY(rig.within(5s, [&] { return rig.uptime() == 7; }));
    QCOMPARE(rig.publications, before + 1);
}

// Otherwise each machine would reply at a different time, and each reply be published separately.
void TstCollector::shortPeriodsStayAlignedAfterAnExtraPoll()
{
    Rig rig;
    QVERIFY(rig.started());
    rig.clock.advance(230ms);
    rig.collector.refresh();
    rig.observed.clear();
    QVERIFY(rig.within(5s, [&] { return rig.observed.size() >= 5; }));
    for (const ProbeResult &result : rig.observed.mid(1)) {
        const int sinceBeat = (result.at.time().msec() + 60) % 500; // polled slightly early
        QVERIFY2(sinceBeat <= 160, qPrintable(result.at.toString(Qt::ISODateWithMs)));
    }
}

void TstCollector::aProviderThatAppearsLaterIsProbed()
{
    Rig rig({provider(u"fast"_s, ProbeChannel::Fast), provider(u"module"_s, ProbeChannel::Slow)});
    QVERIFY(rig.started());
    rig.files.write(u"/module"_s, "up 9\n");
    QVERIFY(rig.within(
        70s, [&] { return rig.store.lastSeen(node1, ProbeId(u"module"_s)).has_value(); }));
    QVERIFY(rig.machine().providers.contains(u"module"_s));
}

void TstCollector::aShellThatStartsSlowlyIsWaitedFor()
{
    Rig rig;
    rig.collector.open();
    rig.transport->setStalled(true);
    QVERIFY(!rig.within(5s, [&] { return rig.collector.settled(); }));
    QCOMPARE(rig.contact(), ContactState::Silent);
    rig.transport->setStalled(false);
    QVERIFY(rig.within(5s, [&] { return rig.collector.settled(); }));
    QCOMPARE(rig.uptime(), 1);
}

void TstCollector::unresponsiveMachineIsNotReportedDown()
{
    Rig rig;
    QVERIFY(rig.started());
    rig.transport->setStalled(true);
    const QDateTime stalled = rig.clock.now();
    QVERIFY(rig.within(3s, [&] { return rig.contact() == ContactState::Silent; }));
    QVERIFY(stalled.msecsTo(rig.clock.now()) <= 2000);
    QVERIFY(rig.machine().contact.since);
    QVERIFY(*rig.machine().contact.since <= stalled);
    QCOMPARE(rig.uptime(), 1);
    rig.transport->setStalled(false);
    QVERIFY(rig.within(3s, [&] { return rig.contact() == ContactState::Connected; }));
    QCOMPARE(rig.transport->opened, 1);
}

void TstCollector::aConsoleStallIsNotReportedAsAMachineFailure()
{
    Rig rig;
    QVERIFY(rig.started());
    const auto stall = [&rig](std::chrono::seconds time) {
        rig.clock.advance(time);
        rig.collector.tick();
    };
    const auto isUnreachable = [&rig] { return rig.contact() != ContactState::Connected; };
    stall(20s);
    QVERIFY(!rig.within(3s, isUnreachable));
    QCOMPARE(rig.transport->opened, 1);

    rig.transport->setStalled(true);
    stall(2s);
    stall(2s); // repeated stalls must not hide a dead machine
    QVERIFY(rig.within(0s, isUnreachable));
}

// The channel is overdue, but its reply arrives, so polling does not wait for a new channel.
void TstCollector::pollingResumesAfterAStall()
{
    Rig rig;
    QVERIFY(rig.started());
    rig.transport->setStalled(true);
    QVERIFY(rig.within(15s, [&] { return rig.machine().uptime.error.has_value(); }));
    rig.transport->setStalled(false);
    QVERIFY(rig.within(3s, [&] { return rig.machine().uptime.known(); }));
    rig.files.write(u"/fast"_s, "up 7\n");
    const QFuture<SnapshotPtr> fresh = rig.collector.requestFreshSnapshot();
    QVERIFY(rig.within(5s, [&] { return fresh.isFinished(); }));
    QVERIFY(fresh.result()->machines.value(node1).uptime.known());
    QCOMPARE(fresh.result()->machines.value(node1).uptime.value->up, 7s);
}

void TstCollector::aSlowReplyDelaysTheNextPollEqually()
{
    Rig rig;
    QVERIFY(rig.started());
    rig.transport->setStalled(true);
    QVERIFY(!rig.within(1500ms, [] { return false; })); // polled within the first 500 ms
    const qsizetype before = rig.observed.size();
    rig.transport->setStalled(false);
    QVERIFY(rig.within(1s, [&] { return rig.observed.size() == before + 1; }));
    QVERIFY(!rig.within(800ms, [&] { return rig.observed.size() > before + 1; }));
    QVERIFY(rig.within(2s, [&] { return rig.observed.size() > before + 1; }));
}

void TstCollector::lostMachineReconnectsAutomatically()
{
    Rig rig;
    QVERIFY(rig.started());
    rig.transport->drop();
    QVERIFY(rig.within(1s, [&] { return rig.contact() == ContactState::Lost; }));
    QVERIFY(rig.machine().uptime.error);
    QCOMPARE(rig.uptime(), 1); // the last value is kept with the error
    QVERIFY(rig.store.lastSeen(node1, ProbeId(u"fast"_s))->overdue);
    QVERIFY(rig.within(5s, [&] { return rig.machine().uptime.known(); }));
    QCOMPARE(rig.contact(), ContactState::Connected);
    QVERIFY(!rig.store.lastSeen(node1, ProbeId(u"fast"_s))->overdue);
}

void TstCollector::refusedMachineIsNotTriedAgain()
{
    Rig rig;
    rig.transport->refuseNext(ErrorKind::AuthRefused);
    rig.collector.open();
    QVERIFY(rig.within(1s, [&] { return rig.contact() == ContactState::Refused; }));
    QCOMPARE(rig.machine().contact.error->kind, ErrorKind::AuthRefused);
    QVERIFY(rig.collector.settled());
    QVERIFY(!rig.within(10s, [&] { return rig.transport->opened > 1; }));
    rig.collector.reconnect(node1);
    QVERIFY(rig.within(5s, [&] { return rig.contact() == ContactState::Connected; }));
}

void TstCollector::aPendingUserPromptIsAwaited()
{
    Rig rig;
    rig.transport->holdOpening(true);
    rig.collector.open();
    QVERIFY(rig.within(1s, [&] { return rig.contact() == ContactState::Connecting; }));
    rig.transport->ask();
    QVERIFY(rig.within(1s, [&] { return rig.contact() == ContactState::NeedsAnswer; }));
    QVERIFY(!rig.within(5s, [&] { return rig.transport->opened > 1; }));
}

void TstCollector::hungProbeIsOverdueAndOthersContinue()
{
    auto hung = provider(u"hung"_s, ProbeChannel::Heavy, "f() { : >\"$1.begun\"; sleep 300; }; f");
    hung->timeout = 100s;
    Rig rig({provider(u"fast"_s, ProbeChannel::Fast), hung});
    rig.files.write(u"/hung"_s, "");
    rig.patience = 300;
    rig.collector.open();
    QVERIFY(rig.within(5s, [&] { return rig.uptime() == 1; }));
    QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(rig.files.root() + u"/hung.begun"_s), 30'000);
    // Wait until no other probe is in flight, since it would be delayed by the same amount.
    const qsizetype answers = rig.observed.size();
    QVERIFY(rig.within(20s, [&] { return rig.observed.size() > answers; }));
    const int started = rig.transport->started;
    // The probe is marked as overdue only until the reader reports that it killed the probe.
    bool wasOverdue = false;
    const QObject listener;
    connect(&rig.collector, &Collector::observed, &listener, [&] {
        const auto seen = rig.store.lastSeen(node1, ProbeId(u"hung"_s));
        wasOverdue = wasOverdue || (seen && seen->overdue);
    });
    rig.clock.advance(98s);
    QVERIFY(rig.within(20s, [&] { return wasOverdue; }));
    QCOMPARE(rig.transport->opened, 1);
    rig.files.write(u"/fast"_s, "up 8\n");
    QVERIFY(rig.within(5s, [&] { return rig.uptime() == 8; }));
    QVERIFY(rig.within(5s, [&] { return rig.transport->started > started; })); // new channel
}

void TstCollector::failingCommandKeepsTheLastValue()
{
    Rig rig;
    QVERIFY(rig.started());
    rig.files.write(u"/fast"_s, "nonsense\n");
    QVERIFY(rig.within(5s, [&] { return rig.machine().uptime.error.has_value(); }));
    QCOMPARE(rig.machine().uptime.error->kind, ErrorKind::ParseFailed);
    QCOMPARE(rig.uptime(), 1);
    rig.files.remove(u"/fast"_s);
    QVERIFY(rig.within(5s, [&] {
        return rig.machine().uptime.error
            && rig.machine().uptime.error->kind == ErrorKind::CommandFailed;
    }));
    rig.files.write(u"/fast"_s, "up 1\n");
    QVERIFY(rig.within(5s, [&] { return rig.machine().uptime.known(); }));
}

void TstCollector::largeOutputIsReadByAWorker()
{
    Rig rig;
    rig.files.write(u"/fast"_s, "up 5\n" + QByteArray(300'000, 'x') + '\n');
    QVERIFY(rig.started());
    QVERIFY(rig.within(5s, [&] { return rig.uptime() == 5; }));
    rig.files.write(u"/fast"_s, "up 6\n");
    QVERIFY(rig.within(5s, [&] { return rig.uptime() == 6; }));
}

void TstCollector::noChannelIsOpenedWhileIdle()
{
    Rig rig({provider(u"fast"_s, ProbeChannel::Fast), provider(u"slow"_s, ProbeChannel::Slow)});
    rig.files.write(u"/slow"_s, "up 1\n");
    QVERIFY(rig.started());
    const int started = rig.transport->started;
    const int answers = int(rig.observed.size());
    QVERIFY(rig.within(130s, [&] { return rig.observed.size() > answers + 20; }));
    QCOMPARE(rig.transport->started, started);
    QVERIFY(started <= 4); // one for detection and three channels
}

void TstCollector::powerIsPolledOncePasswordsAreKnown()
{
    Rig rig(
        {provider(u"fast"_s, ProbeChannel::Fast), provider(u"clusterconf"_s, ProbeChannel::Slow)});
    rig.files.write(u"/clusterconf"_s, conf);
    QVERIFY(rig.started());
    const auto view = [&] { return rig.machine().bmc.value(Observer(Workstation())); };
    QVERIFY(rig.within(2s, [&] { return view().known(); }));
    QCOMPARE(view().value->power, PowerState::On);
    QCOMPARE(rig.bmc->asked, 1);
    QVERIFY(!rig.within(10s, [&] { return rig.bmc->asked > 1; }));
    const auto logins = fenceLogins(conf);
    QCOMPARE(logins.at(node1).address, (BmcAddress{u"192.0.2.7"_s, 623, u"op"_s}));
    QCOMPARE(logins.at(node1).password.view().toByteArray(), QByteArray("tr0ub4dor"));
}

void TstCollector::powerIsPolledAtOnceWhenANodeIsLost()
{
    Rig rig({provider(u"clusterconf"_s, ProbeChannel::Fast)});
    rig.files.write(u"/clusterconf"_s, conf);
    QVERIFY(rig.started());
    // Wait until the startup events are over.
    QVERIFY(!rig.within(40s, [] { return false; }));
    const int asked = rig.bmc->asked;
    rig.transport->setStalled(true);
    rig.bmc->power = PowerState::Off;
    QVERIFY(rig.within(3s, [&] {
        const auto view = rig.machine().bmc.value(Observer(Workstation()));
        return view.known() && view.value->power == PowerState::Off;
    }));
    QVERIFY(rig.bmc->asked > asked);
    const int soon = rig.bmc->asked;
    QVERIFY(rig.within(5s, [&] { return rig.bmc->asked >= soon + 2; }));
}

void TstCollector::closingDuringABmcQueryDoesNotCrash()
{
    std::shared_ptr<FakeBmcState> bmc;
    {
        Rig rig({provider(u"clusterconf"_s, ProbeChannel::Fast)});
        bmc = rig.bmc;
        bmc->hangs = true;
        rig.files.write(u"/clusterconf"_s, conf);
        rig.collector.open();
        QVERIFY(rig.within(10s, [&] { return !bmc->held.empty(); }));
    }
    bmc->resolveHeldReplies(); // the receiver is gone
    QVERIFY(bmc->held.empty());
}

// The log is normally polled once a minute, which would delay the result of a verification.
void TstCollector::aReplicationChangeTriggersALogProbe()
{
    const auto state = [](const char *connection) {
        return QByteArray("version: 8.3.13 (api:88/proto:86-96)\n 1: cs:") + connection
            + " ro:Primary/Primary ds:UpToDate/UpToDate C r-----\n"
              "    ns:0 nr:0 dw:0 dr:0 al:0 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:b oos:0\n";
    };
    const QByteArray begun = "Nov 23 02:00:01 node1 kernel: [ 4000.000000] block drbd1: Starting "
                             "Online Verify from sector 0\n";
    const Providers all = allProviders();
    Rig rig({*std::find_if(all.begin(), all.end(),
                           [](const auto &provider) { return provider->id == u"drbd8"; })});
    rig.files.write(u"/proc/uptime"_s, "5000.00 1.00\n");
    rig.files.write(u"/proc/drbd"_s, state("Connected"));
    rig.files.write(u"/var/log/kern.log"_s, begun);
    QVERIFY(rig.started());
    const auto entries
        = [&rig] { return rig.machine().drbdLog.value.value_or(DrbdLog()).entries.size(); };
    QCOMPARE(entries(), 1);
    rig.files.write(
        u"/var/log/kern.log"_s,
        begun
            + "Nov 23 02:05:01 node1 kernel: [ 4300.000000] block drbd1: Online verify  "
              "done (total 300 sec; paused 0 sec; 9532 K/sec)\n");
    rig.files.write(u"/proc/drbd"_s, state("StandAlone"));
    QVERIFY(rig.within(5s, [&] { return entries() == 2; }));
}

void TstCollector::secretsStayOutOfTheEvidence()
{
    Rig rig({provider(u"clusterconf"_s, ProbeChannel::Fast)});
    rig.files.write(u"/clusterconf"_s, conf);
    QVERIFY(rig.started());
    const QByteArray shown = rig.store.evidence(node1, ProbeId(u"clusterconf"_s)).output;
    QVERIFY(shown.contains("fence_ipmilan"));
    QVERIFY(!shown.contains("tr0ub4dor"));
}

void TstCollector::aFastChannelTimeoutDoesNotBlockOtherProbes()
{
    auto hung = provider(u"hung"_s, ProbeChannel::Fast, "sleep 300; echo");
    hung->timeout = 1s;
    Rig rig({hung, provider(u"fast"_s, ProbeChannel::Fast)});
    rig.files.write(u"/hung"_s, "");
    rig.collector.open();
    QVERIFY(rig.within(20s, [&] { return rig.uptime() == 1; }));
    rig.files.write(u"/fast"_s, "up 8\n");
    QVERIFY(rig.within(10s, [&] { return rig.uptime() == 8; }));
}

BINOME_TEST(TstCollector)
#include "tst_collector.moc"
