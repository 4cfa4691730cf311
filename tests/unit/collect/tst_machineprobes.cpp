// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/machineprobes.h"
#include "tests/fakecluster/fakeprovider.h"
#include "tests/fakecluster/faketransport.h"
#include "tests/testmain.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Testing;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace
{
// Installs a stub `sudo` with the given body.
void installSudo(const FakeMachineFiles &files, const QByteArray &body)
{
    QFile sudo(files.root() + u"/sudo"_s);
    if (sudo.open(QIODevice::WriteOnly))
        sudo.write("#!/bin/sh\n" + body);
    sudo.close();
    sudo.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
}

// Real time, which the machine's processes follow, plus the time that the test skips.
class SkippingClock final : public Clock
{
public:
    std::chrono::milliseconds elapsed() const override { return m_real.elapsed() + skippedTime; }
    QDateTime now() const override { return m_real.now().addMSecs(skippedTime.count()); }
    std::chrono::milliseconds skippedTime{0};

private:
    SystemClock m_real;
};

struct ProbedMachineFixture {
    explicit ProbedMachineFixture(const std::shared_ptr<FakeProvider> &provider, bool sudo = false)
        : ProbedMachineFixture(Providers{provider}, sudo)
    {
        files.write(u'/' + provider->id, "up 1\n");
    }
    explicit ProbedMachineFixture(const Providers &providers, bool sudo = false)
        : probes({{NodeName(u"node1"_s), MachineKind::Node, files.root()}, providers, sudo}, clock)
    {
        transport.setPath(files.root());
        QObject::connect(&probes, &MachineProbes::answered, &probes,
                         [this](const Probe &, const ProbeResult &result, bool) {
                             if (result.error)
                                 ++late;
                             else
                                 results << result;
                         });
        QObject::connect(&probes, &MachineProbes::errorChanged, &probes,
                         [this](const std::optional<Error> &error) { trouble = error; });
    }
    void connectAndBegin()
    {
        transport.open();
        if (QTest::qWaitFor([this] { return transport.state() == TransportState::Ready; }))
            probes.begin(transport);
    }
    bool within(int milliseconds, const std::function<bool()> &so)
    {
        return QTest::qWaitFor(
            [&] {
                probes.tick();
                return so();
            },
            milliseconds);
    }

    FakeMachineFiles files;
    SkippingClock clock;
    FakeTransport transport;
    QList<ProbeResult> results;
    int late = 0; // number of late replies
    std::optional<Error> trouble;
    MachineProbes probes;
};
} // namespace

class TstMachineProbes : public QObject
{
    Q_OBJECT
private slots:
    void loginWithoutRootGoesThroughSudo();
    void sudoPasswordPromptIsReported();
    void aProbeThatMayStillRunIsNotRestarted();
    void probesBatchedWithAHungOneContinue();
    void aReplacedChannelDoesNotAffectItsSuccessor();
    void initialHeavyProbesRunInParallel();
    void extraChannelsCloseAfterTheFirstRound();
    void aSlowProbeDoesNotDelayOthers();
    void absentProvidersAreNotProbed();
    void anExpensiveProbePausesUntilItIsRequested();
    void aChangedTraceTriggersAnImmediatePoll_data();
    void aChangedTraceTriggersAnImmediatePoll();
    void aFollowerProbeRunsImmediately_data();
    void aFollowerProbeRunsImmediately();
    void aFollowerRunsDespiteUnchangedTraces();
    void clockOffsetIsReadFromWholeOrFractionalSeconds_data();
    void clockOffsetIsReadFromWholeOrFractionalSeconds();
};

void TstMachineProbes::loginWithoutRootGoesThroughSudo()
{
    ProbedMachineFixture asked(
        std::make_shared<FakeProvider>(u"fast"_s, ProbeChannel::Fast, "echo \"by $BY\"; cat"),
        true);
    installSudo(asked.files, "[ \"$1\" = -n ] || exit 1\nshift\nBY=sudo exec \"$@\"\n");
    asked.connectAndBegin();
    QVERIFY(asked.within(20'000, [&] { return !asked.results.isEmpty(); }));
    QVERIFY(asked.results.first().output.startsWith("by sudo\n"));
}

void TstMachineProbes::sudoPasswordPromptIsReported()
{
    ProbedMachineFixture asked(std::make_shared<FakeProvider>(u"fast"_s, ProbeChannel::Fast), true);
    installSudo(asked.files, "echo 'sudo: a password is required' >&2\nexit 1\n");
    asked.connectAndBegin();
    QVERIFY(asked.within(20'000, [&] { return asked.trouble.has_value(); }));
    QCOMPARE(asked.trouble->kind, ErrorKind::CommandFailed);
    QVERIFY2(asked.trouble->detail.contains(u"sudo: a password is required"_s),
             qPrintable(asked.trouble->detail));
    QVERIFY(asked.results.isEmpty());
}

void TstMachineProbes::aProbeThatMayStillRunIsNotRestarted()
{
    // Like a process in state D, the probe outlives its console.
    auto provider = std::make_shared<FakeProvider>(
        u"slow"_s, ProbeChannel::Slow, "trap '' TERM; echo run >>\"$RUNS\"; sleep 4; cat");
    FakeMachineFiles runs;
    runs.write(u"/runs"_s, "");
    qputenv("RUNS", QFile::encodeName(runs.root() + u"/runs"_s));
    const auto count = [&] {
        QFile file(runs.root() + u"/runs"_s);
        return file.open(QIODevice::ReadOnly) ? int(file.readAll().count('\n')) : -1;
    };
    ProbedMachineFixture asked(provider);
    asked.connectAndBegin();
    QVERIFY(asked.within(20'000, [&] { return count() == 1; }));
    asked.transport.drop();
    asked.probes.end();
    asked.connectAndBegin();
    // The new connection sees the old process, and runs the probe only after it has exited.
    QVERIFY(!asked.within(2'000, [&] { return count() > 1; }));
    QVERIFY(asked.within(40'000, [&] { return count() > 1; }));
    qunsetenv("RUNS");
}

// Replies may be queued behind the hung probe, so only the machine can identify which probe hangs.
void TstMachineProbes::probesBatchedWithAHungOneContinue()
{
    const auto quick = std::make_shared<FakeProvider>(u"quick"_s, ProbeChannel::Fast);
    const auto hangs = std::make_shared<FakeProvider>(
        u"hangs"_s, ProbeChannel::Fast,
        "trap '' TERM; : >\"$HUNG.runs\"; while [ -e \"$HUNG\" ]; do sleep 0.05; done; cat");
    hangs->timeout = 100s; // last in the batch
    ProbedMachineFixture asked(Providers{quick, hangs});
    for (const QString &file : {u"/quick"_s, u"/hangs"_s})
        asked.files.write(file, "up 1\n");
    const QString runs = asked.files.root() + u"/hung.runs"_s;
    qputenv("HUNG", QFile::encodeName(asked.files.root() + u"/hung"_s));
    asked.connectAndBegin();
    QVERIFY(asked.within(20'000, [&] { return asked.probes.haveAllReplied(); }));
    asked.files.write(u"/hung"_s, "");
    QVERIFY(QFile::remove(runs));
    QVERIFY(asked.within(20'000, [&] { return QFile::exists(runs); }));
    asked.results.clear();
    asked.clock.skippedTime = 110s;
    QVERIFY(asked.within(20'000, [&] { return asked.results.size() >= 2; }));
    for (const ProbeResult &result : std::as_const(asked.results))
        QCOMPARE(result.probe.text(), u"quick"_s);
    asked.files.remove(u"/hung"_s);
    QVERIFY(asked.within(20'000, [&] { return asked.results.last().probe.text() == u"hangs"_s; }));
    qunsetenv("HUNG");
}

// After a link stalls for a minute, the old channel ends after the new one has started.
void TstMachineProbes::aReplacedChannelDoesNotAffectItsSuccessor()
{
    ProbedMachineFixture asked(std::make_shared<FakeProvider>(u"fast"_s, ProbeChannel::Fast));
    asked.connectAndBegin();
    QVERIFY(asked.within(20'000, [&] { return asked.probes.haveAllReplied(); }));
    const int before = asked.transport.started;
    asked.transport.setStalled(true);
    for (asked.clock.skippedTime = 70s; asked.transport.started == before;
         asked.clock.skippedTime += 10s)
        asked.within(20, [] { return false; });
    asked.transport.setStalled(false);
    // Only the fast and heavy channels are open.
    QVERIFY(asked.within(20'000, [&] { return asked.transport.alive() == 2; }));
    asked.results.clear();
    QVERIFY(asked.within(20'000, [&] { return !asked.results.isEmpty(); })); // on the new channel

    asked.results.clear();
    asked.late = 0;
    asked.probes.pollAgain();
    QVERIFY(asked.within(20'000, [&] { return !asked.probes.renewing(); }));
    QCOMPARE(asked.late, 0);
    QVERIFY(!asked.results.isEmpty());
}

namespace
{
// Each probe creates its own folder, and finishes once `all` of them have done so.
Providers rendezvousProviders(int all)
{
    Providers providers;
    for (int i = 0; i < all; ++i)
        providers << std::make_shared<FakeProvider>(
            QStringLiteral("heavy%1").arg(i), ProbeChannel::Heavy,
            "mkdir \"$MEETING/" + QByteArray::number(i)
                + "\" || exit 9; while [ $(ls \"$MEETING\" | wc -l) -lt " + QByteArray::number(all)
                + " ]; do sleep 0.02; done; cat");
    return providers;
}
} // namespace

void TstMachineProbes::anExpensiveProbePausesUntilItIsRequested()
{
    const auto provider = std::make_shared<FakeProvider>(u"heavy"_s, ProbeChannel::Heavy);
    provider->period = 10min;
    provider->makeProbes = [fake = provider.get()](const MachineContext &context) {
        Probe expensive = fake->question(context);
        expensive.id = ProbeId(u"expensive"_s);
        expensive.pauseAfter = [](const ProbeResult &) { return std::chrono::milliseconds(1h); };
        return QList{expensive, fake->question(context)};
    };
    ProbedMachineFixture asked(provider);
    const auto runsOf = [&asked](const QString &id) {
        return std::ranges::count(asked.results, ProbeId(id), &ProbeResult::probe);
    };
    asked.connectAndBegin();
    QVERIFY(asked.within(20'000, [&] { return asked.probes.haveAllReplied(); }));
    asked.clock.skippedTime = 11min;
    QVERIFY(asked.within(20'000, [&] { return runsOf(u"heavy"_s) == 2; }));
    QCOMPARE(runsOf(u"expensive"_s), 1);
    asked.probes.pollAgain(ProbeId(u"expensive"_s));
    QVERIFY(asked.within(20'000, [&] { return !asked.probes.renewing(); }));
    QCOMPARE(runsOf(u"expensive"_s), 2);
    QCOMPARE(runsOf(u"heavy"_s), 2);
}

void TstMachineProbes::initialHeavyProbesRunInParallel()
{
    // If they ran sequentially, the first would time out waiting for the others.
    const QTemporaryDir place;
    qputenv("MEETING", QFile::encodeName(place.path()));
    const Providers providers = rendezvousProviders(4);
    ProbedMachineFixture asked(providers);
    for (const auto &provider : providers)
        asked.files.write(u'/' + provider->id, "up 1\n");
    asked.connectAndBegin();
    QVERIFY(asked.within(20'000, [&] { return asked.probes.haveAllReplied(); }));
    for (const ProbeResult &result : std::as_const(asked.results))
        QCOMPARE(result.exitCode, 0); // exit code 9 means that the probe was started twice
    QCOMPARE(asked.results.size(), 4);
    qunsetenv("MEETING");
}

void TstMachineProbes::extraChannelsCloseAfterTheFirstRound()
{
    Providers providers;
    for (int i = 0; i < 8; ++i)
        providers << std::make_shared<FakeProvider>(QStringLiteral("heavy%1").arg(i),
                                                    ProbeChannel::Heavy);
    ProbedMachineFixture asked(providers);
    for (const auto &provider : providers)
        asked.files.write(u'/' + provider->id, "up 1\n");
    asked.connectAndBegin();
    int most = 0;
    QVERIFY(asked.within(20'000, [&] {
        most = std::max(most, asked.transport.alive());
        return asked.probes.haveAllReplied();
    }));
    QVERIFY2(most <= 6, qPrintable(QString::number(most))); // the limit of one session
    // Only the fast and heavy channels are open.
    QVERIFY(asked.within(20'000, [&] { return asked.transport.alive() == 2; }));
    const int started = asked.transport.started;
    asked.probes.pollAll();
    QVERIFY(asked.within(20'000, [&] { return asked.results.size() >= 16; }));
    QCOMPARE(asked.transport.started, started);
}

void TstMachineProbes::aSlowProbeDoesNotDelayOthers()
{
    const auto quick = std::make_shared<FakeProvider>(u"quick"_s, ProbeChannel::Slow);
    const auto late = std::make_shared<FakeProvider>(u"late"_s, ProbeChannel::Slow,
                                                     "[ ! -e \"$HUNG\" ] || sleep 4.2; cat");
    quick->period = late->period = 300ms;
    late->timeout = 20s; // makes it last in its batch
    ProbedMachineFixture asked(Providers{quick, late});
    for (const QString &file : {u"/quick"_s, u"/late"_s, u"/hung"_s})
        asked.files.write(file, "up 1\n");
    qputenv("HUNG", QFile::encodeName(asked.files.root() + u"/hung"_s));
    asked.connectAndBegin();
    QVERIFY(asked.within(20'000, [&] { return asked.probes.haveAllReplied(); }));
    // In the same batch as the slow probe, the quick one would run only once per slow reply.
    const auto quickAfterTheLastLate = [&] {
        int count = 0;
        for (auto it = asked.results.crbegin();
             it != asked.results.crend() && it->probe.text() == u"quick"_s; ++it)
            ++count;
        return count;
    };
    QVERIFY(asked.within(20'000, [&] { return quickAfterTheLastLate() >= 3; }));
    QVERIFY(asked.within(20'000, [&] { return asked.transport.alive() == 4; }));
    asked.files.remove(u"/hung"_s);
    QVERIFY(asked.within(20'000, [&] { return asked.transport.alive() == 3; }));
    asked.results.clear();
    QVERIFY(asked.within(20'000, [&] {
        return std::any_of(asked.results.cbegin(), asked.results.cend(),
                           [](const auto &result) { return result.probe.text() == u"late"_s; });
    }));
    qunsetenv("HUNG");
}

void TstMachineProbes::absentProvidersAreNotProbed()
{
    ProbedMachineFixture asked(
        Providers{std::make_shared<FakeProvider>(u"there"_s, ProbeChannel::Fast),
                  std::make_shared<FakeProvider>(u"absent"_s, ProbeChannel::Fast)});
    asked.files.write(u"/there"_s, "up 1\n");
    asked.connectAndBegin();
    QVERIFY(asked.within(20'000, [&] { return asked.results.size() >= 3; }));
    for (const ProbeResult &result : std::as_const(asked.results))
        QCOMPARE(result.probe.text(), u"there"_s);
    QVERIFY(asked.probes.haveAllReplied());
}

namespace
{
// A provider whose probe watches a log or follows another probe.
class TracingProvider final : public FakeProvider
{
public:
    using FakeProvider::FakeProvider;
    Probe question(const MachineContext &context) const override
    {
        Probe probe = FakeProvider::question(context);
        probe.traces.files << context.rootPrefix + u"/log"_s;
        probe.traces.cacheLifetime = cacheLifetime;
        probe.follows = follows;
        return probe;
    }
    std::optional<ProbeId> follows;
    std::chrono::seconds cacheLifetime{10};
};
} // namespace

void TstMachineProbes::aChangedTraceTriggersAnImmediatePoll_data()
{
    QTest::addColumn<QByteArray>("script");
    QTest::newRow("polled often") << QByteArray();
    // The trigger is a trace that is not a log. Polling pauses for as long as the last reply took.
    QTest::newRow("polled rarely, after a slow reply") << QByteArray("sleep 2; exec cat");
}

// No timer checks for due probes here: the machine reports the change.
void TstMachineProbes::aChangedTraceTriggersAnImmediatePoll()
{
    QFETCH(QByteArray, script);
    const auto watchingProvider
        = std::make_shared<TracingProvider>(u"told"_s, ProbeChannel::Fast, script);
    if (!script.isEmpty()) {
        watchingProvider->period = 1h;
        watchingProvider->cacheLifetime = 0s;
    }
    ProbedMachineFixture asked(watchingProvider);
    asked.files.write(u"/log"_s, "one\n");
    asked.connectAndBegin();
    QVERIFY(asked.within(20'000, [&] { return asked.probes.haveAllReplied(); }));
    asked.clock.skippedTime -= 1h; // a pause after the last reply would now outlast the test
    asked.files.write(u"/told"_s, "up 2\n");
    asked.files.write(u"/log"_s, "one\ntwo\n");
    QTRY_COMPARE_WITH_TIMEOUT(asked.results.last().output, QByteArray("up 2\n"), 60'000);
}

void TstMachineProbes::aFollowerProbeRunsImmediately_data()
{
    QTest::addColumn<ProbeChannel>("channel");
    QTest::newRow("same channel") << ProbeChannel::Fast;
    QTest::newRow("another channel") << ProbeChannel::Heavy;
}

void TstMachineProbes::aFollowerProbeRunsImmediately()
{
    QFETCH(const ProbeChannel, channel);
    const auto follower = std::make_shared<TracingProvider>(u"follower"_s, channel);
    follower->follows = ProbeId(u"first"_s);
    follower->period = 1h;
    ProbedMachineFixture asked(
        Providers{std::make_shared<FakeProvider>(u"first"_s, ProbeChannel::Fast), follower});
    for (const QString &file : {u"/first"_s, u"/follower"_s})
        asked.files.write(file, "up 1\n");
    asked.connectAndBegin();
    const auto runs = [&asked](const QString &id) {
        return std::ranges::count(asked.results, ProbeId(id), &ProbeResult::probe);
    };
    QVERIFY(asked.within(20'000,
                         [&] { return asked.probes.haveAllReplied() && runs(u"first"_s) > 2; }));
    QCOMPARE(runs(u"follower"_s), 1); // the leader's first output is not a change
    for (const QString &file : {u"/first"_s, u"/follower"_s})
        asked.files.write(file, "up 2\n");
    const auto changed = [&](const QString &id) {
        return std::ranges::any_of(asked.results, [&id](const ProbeResult &result) {
            return result.probe.text() == id && result.output == "up 2\n";
        });
    };
    QVERIFY(asked.within(20'000, [&] { return changed(u"first"_s); }));
    QTRY_VERIFY(changed(u"follower"_s)); // no timer checks for due probes
}

void TstMachineProbes::aFollowerRunsDespiteUnchangedTraces()
{
    const auto follower = std::make_shared<TracingProvider>(u"follower"_s, ProbeChannel::Slow);
    follower->follows = ProbeId(u"first"_s);
    follower->period = 250ms;
    follower->cacheLifetime = 1h;
    ProbedMachineFixture asked(
        Providers{std::make_shared<FakeProvider>(u"first"_s, ProbeChannel::Fast), follower});
    for (const QString &file : {u"/first"_s, u"/follower"_s, u"/log"_s})
        asked.files.write(file, "up 1\n");
    asked.connectAndBegin();
    const auto outputs = [&asked](const char *text) {
        return std::ranges::count_if(asked.results, [text](const ProbeResult &result) {
            return result.probe.text() == u"follower" && result.output == text;
        });
    };
    // By then the node reuses the output instead of running the probe.
    QVERIFY(asked.within(20'000, [&] { return outputs("up 1\n") > 10; }));
    for (const QString &file : {u"/follower"_s, u"/first"_s})
        asked.files.write(file, "up 2\n");
    QVERIFY(asked.within(20'000, [&] { return outputs("up 2\n") > 0; }));
}

void TstMachineProbes::clockOffsetIsReadFromWholeOrFractionalSeconds_data()
{
    QTest::addColumn<QByteArray>("answer");
    QTest::addColumn<qint64>("offset"); // in ms; -1 if no offset is expected
    QTest::newRow("GNU date") << QByteArray("1000003.250000000\n") << qint64(3255);
    QTest::newRow("busybox date") << QByteArray("1000003.%N\n") << qint64(3505);
    QTest::newRow("seconds") << QByteArray("1000003\n") << qint64(3505);
    QTest::newRow("words") << QByteArray("no such command\n") << qint64(-1);
    QTest::newRow("nothing") << QByteArray() << qint64(-1);
}

void TstMachineProbes::clockOffsetIsReadFromWholeOrFractionalSeconds()
{
    QFETCH(QByteArray, answer);
    QFETCH(qint64, offset);
    const QDateTime arrived = QDateTime::fromSecsSinceEpoch(1'000'000, Qt::UTC);
    const auto found = clockOffset(answer, arrived, 10ms);
    QCOMPARE(found ? qint64(found->count()) : qint64(-1), offset);
}

BINOME_TEST(TstMachineProbes)
#include "tst_machineprobes.moc"
