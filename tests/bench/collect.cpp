// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Measures the cost and latency of polling on a private lab with real sshd: processes started on a
// node, bytes per second per machine and new channels while idle, the time to the first complete
// snapshot compared with the slowest probe alone on an open channel, and the time from a lab
// command to the snapshot that shows its effect.
// Usage: bench_collect [QUIET-SECONDS [TOGGLES]]
#include "core/bmc/ipmiclient.h"
#include "core/collect/collector.h"
#include "core/session/endpoints.h"
#include "core/stack/stacks.h"
#include "core/transport/sshsession.h"
#include "tests/bench/asked.h"
#include "tests/bench/benchlab.h"
#include "tests/privatedata.h"

#include <QCoreApplication>
#include <QDir>
#include <QElapsedTimer>
#include <QEventLoop>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <cstdio>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
// Makes `command` sleep before it prints, like a real one that starts Perl or reads disks. Sleeping
// uses no CPU time, which three simulated machines share here.
bool slowDown(const BenchLab &lab, const QString &command, double seconds)
{
    for (const QString &node : {u"node1"_s, u"node2"_s}) {
        const QDir bin(lab.folder() + u"/machines/"_s + node + u"/bin"_s);
        const QString path = bin.filePath(command);
        const QString behind = bin.filePath(u"behind/"_s + command);
        QFile script(path);
        if (!bin.mkpath(u"behind"_s)
            || !(QFile::exists(behind) ? script.remove() : QFile::rename(path, behind))
            || !script.open(QIODevice::WriteOnly))
            return false;
        script.write("#!/bin/sh\nsleep " + QByteArray::number(seconds) + "\nexec '"
                     + QFile::encodeName(behind) + "' \"$@\"\n");
        script.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    }
    return true;
}

// An SSH transport that counts the requested channels.
class CountingTransport final : public Transport
{
public:
    explicit CountingTransport(const SshEndpoint &endpoint) : m_session(endpoint)
    {
        connect(&m_session, &Transport::stateChanged, this, &Transport::stateChanged);
        connect(&m_session, &Transport::received, this, &Transport::received);
    }
    TransportState state() const override { return m_session.state(); }
    std::optional<Error> lastError() const override { return m_session.lastError(); }
    void open() override { m_session.open(); }
    void close() override { m_session.close(); }
    std::unique_ptr<Stream> start(const Command &command) override
    {
        ++channels;
        return m_session.start(command);
    }
    qint64 bytesReceived() const override { return m_session.bytesReceived(); }
    qint64 bytesSent() const override { return m_session.bytesSent(); }

    int channels = 0;

private:
    SshSession m_session;
};

MachineContext contextOf(const ProfileMachine &known)
{
    return {known.name,
            known.kind == ProfileMachineKind::Node ? MachineKind::Node : MachineKind::QuorumServer,
            known.rootPrefix};
}

struct Console {
    explicit Console(const ClusterProfile &profile)
        : store(clock), collector(
                            store, allProviders(),
                            [this](const BmcAddress &address, const Password &password) {
                                return std::make_unique<IpmiClient>(loop, address, password);
                            },
                            clock)
    {
        QList<Machine> machines;
        for (const ProfileMachine &known : profile.machines) {
            Machine machine;
            machine.name = known.name;
            machine.kind = contextOf(known).kind;
            machines << machine;
            auto transport = std::make_unique<CountingTransport>(endpointOf(known, profile));
            ways.insert(known.name.text(), transport.get());
            collector.add({contextOf(known), false, std::move(transport)});
        }
        store.reset(profile.name, machines);
    }
    int channels() const
    {
        int all = 0;
        for (const CountingTransport *way : ways)
            all += way->channels;
        return all;
    }
    // The pause flag of the first resource, as node1's DRBD prints it.
    QString drbdFlags() const
    {
        const auto drbd = store.current()->machines.value(NodeName(u"node1"_s)).drbd;
        return drbd.value && !drbd.value->resources.isEmpty() ? drbd.value->resources.first().flags
                                                              : QString();
    }

    SystemClock clock;
    IpmiLoop loop;
    SnapshotStore store;
    Collector collector;
    QMap<QString, CountingTransport *> ways;
};

using Milliseconds = double;

Milliseconds median(QList<Milliseconds> times)
{
    std::sort(times.begin(), times.end());
    return times.at(times.size() / 2);
}

void waitFor(int seconds)
{
    QEventLoop waiting; // QTest::qWait polls every 10 ms, which would dominate the load
    QTimer::singleShot(seconds * 1000, &waiting, &QEventLoop::quit);
    waiting.exec();
}

// Measured from the last login to a machine; none if no complete snapshot arrived.
std::optional<Milliseconds> timeToFirstSnapshot(Console &console)
{
    QObject here; // disconnects when this function returns
    qsizetype connected = 0;
    const qsizetype all = console.ways.size();
    QElapsedTimer connectedAt;
    QObject::connect(&console.collector, &Collector::contactChanged, &here,
                     [&](const NodeName &, const Contact &contact) {
                         if (contact.state == ContactState::Connected && ++connected == all)
                             connectedAt.start();
                     });
    qint64 taken = 0;
    QTimer look; // no signal reports a complete snapshot
    QObject::connect(&look, &QTimer::timeout, &here, [&] {
        if (taken == 0 && connected >= all && console.collector.settled())
            taken = connectedAt.nsecsElapsed();
    });
    look.setTimerType(Qt::PreciseTimer);
    look.start(1);
    console.collector.open();
    if (!QTest::qWaitFor([&] { return taken > 0; }, 60'000))
        return std::nullopt;
    return Milliseconds(taken) / 1e6;
}

struct SlowestProbe {
    Milliseconds time = 0;
    QString probe;
};

// The slowest round trip of any probe on any machine, run alone on an open channel. The console
// keeps polling meanwhile, as in normal use.
SlowestProbe findSlowestProbe(Console &console, const ClusterProfile &profile)
{
    constexpr int times = 5;
    SlowestProbe slowest;
    for (const ProfileMachine &machine : profile.machines) {
        const MachineContext context = contextOf(machine);
        const QStringList there = console.store.current()->machines.value(machine.name).providers;
        for (const auto &provider : allProviders()) {
            if (!there.contains(provider->id))
                continue;
            for (const Probe &probe : provider->probes(context)) {
                ProbeStream stream({machine.name, probe.channel, {probe}, "binome:bench:", false},
                                   *console.ways.value(machine.name.text()), console.clock);
                QList<Milliseconds> taken;
                for (int i = 0; i < times; ++i) {
                    if (!QTest::qWaitFor([&] { return stream.idle(); }, 60'000))
                        return {};
                    QElapsedTimer timer;
                    const auto stop = QObject::connect(&stream, &ProbeStream::answered, [&] {
                        taken << Milliseconds(timer.nsecsElapsed()) / 1e6;
                    });
                    timer.start();
                    stream.ask({0}, false);
                    if (!QTest::qWaitFor([&] { return stream.idle(); }, 60'000))
                        return {};
                    QObject::disconnect(stop);
                }
                if (median(taken) > slowest.time)
                    slowest = {median(taken), probe.id.text() + u" of "_s + machine.name.text()};
            }
        }
    }
    return slowest;
}

bool compareWithSlowestProbe(const ClusterProfile &profile, const char *what)
{
    constexpr int rounds = 5;
    QList<Milliseconds> snapshotTimes;
    SlowestProbe slowest;
    for (int round = 0; round < rounds; ++round) {
        Console console(profile);
        const std::optional<Milliseconds> snap = timeToFirstSnapshot(console);
        if (!snap)
            return false;
        snapshotTimes << *snap;
        if (round == rounds - 1)
            slowest = findSlowestProbe(console, profile);
    }
    std::printf("first complete snapshot, %s: median %.0f ms after the last login, slowest probe "
                "alone %.0f ms (%s): %.2f x%s\n",
                what, median(snapshotTimes), slowest.time, qPrintable(slowest.probe),
                median(snapshotTimes) / slowest.time,
                targetText("< 1.5 x", median(snapshotTimes) < 1.5 * slowest.time).constData());
    return slowest.time > 0;
}

// Includes threads, because the kernel counts them like processes.
qint64 processesStarted()
{
    QFile stat(u"/proc/stat"_s);
    const QByteArray text = stat.open(QIODevice::ReadOnly) ? stat.readAll() : QByteArray();
    const qsizetype at = text.indexOf("\nprocesses ");
    return at < 0 ? 0 : text.mid(at + 11, text.indexOf('\n', at + 11) - at - 11).toLongLong();
}

// Every process on this computer is counted, so a baseline without a console is measured first. The
// result is meaningful only on an otherwise idle machine.
bool measureNodeProcesses(ClusterProfile profile, int seconds)
{
    const auto counted = [seconds] {
        const qint64 before = processesStarted();
        waitFor(seconds);
        return 60.0 * double(processesStarted() - before) / seconds;
    };
    profile.machines.resize(std::min<qsizetype>(1, profile.machines.size()));
    const double without = counted();
    Console console(profile);
    if (!timeToFirstSnapshot(console))
        return false;
    waitFor(3);
    const double with = counted();
    std::printf("idle, only %s is monitored: %.0f processes a minute start for it (%.0f on the "
                "whole computer without a console)\n",
                qPrintable(profile.machines.first().name.text()), with - without, without);
    return true;
}

void measureIdleTraffic(Console &console, int seconds)
{
    QMap<QString, std::pair<qint64, qint64>> before;
    for (auto way = console.ways.cbegin(); way != console.ways.cend(); ++way)
        before[way.key()] = {(*way)->bytesReceived(), (*way)->bytesSent()};
    const int channels = console.channels();
    waitFor(seconds);
    const int opened = console.channels() - channels;
    std::printf("quiet for %d s: %d new channels%s\n", seconds, opened,
                targetText("none", opened == 0).constData());
    for (auto way = console.ways.cbegin(); way != console.ways.cend(); ++way) {
        const double received = double((*way)->bytesReceived() - before[way.key()].first) / seconds;
        const double sent = double((*way)->bytesSent() - before[way.key()].second) / seconds;
        std::printf("  %-8s %7.0f B/s received, %5.0f B/s sent%s (SSH bytes, without TCP/IP "
                    "headers)\n",
                    qPrintable(way.key()), received, sent,
                    targetText("< 2 KiB/s", received + sent < 2048).constData());
    }
}

// Disconnects a path, times the report from the last byte received, and reconnects at once.
void measureLossDetection(BenchLab &lab, Console &console, int times)
{
    const NodeName node2(u"node2"_s);
    const auto contact = [&] { return console.store.current()->machines.value(node2).contact; };
    QList<qint64> taken;
    for (int i = 0; i < times; ++i) {
        if (!QTest::qWaitFor([&] { return contact().state == ContactState::Connected; }, 60'000))
            return;
        QTest::qWait(1500 + 91 * i);
        lab.call({u"cut"_s, u"ssh:node2"_s});
        const bool reportedLoss
            = QTest::qWaitFor([&] { return contact().state == ContactState::Silent; }, 10'000);
        if (reportedLoss)
            taken << contact().since->msecsTo(QDateTime::currentDateTimeUtc());
        lab.call({u"heal"_s, u"ssh:node2"_s});
    }
    std::sort(taken.begin(), taken.end());
    if (!taken.isEmpty())
        std::printf("last byte to \"no answer since\": median %lld ms, worst %lld ms%s\n",
                    static_cast<long long>(taken.at(taken.size() / 2)),
                    static_cast<long long>(taken.last()),
                    targetText("< 2000 ms", taken.last() < 2000).constData());
}

void toggle(BenchLab &lab, Console &console, int times)
{
    QList<qint64> taken;
    for (int i = 0; i < times; ++i) {
        const QString before = console.drbdFlags();
        QTest::qWait(700 + 37 * (i % 20)); // varies the phase within the period
        lab.call({u"do"_s, i % 2 ? u"drbd-resume"_s : u"drbd-pause"_s, u"node1"_s, u"r1"_s});
        QElapsedTimer timer;
        timer.start();
        if (!QTest::qWaitFor([&] { return console.drbdFlags() != before; }, 10'000))
            continue;
        taken << timer.elapsed();
    }
    std::sort(taken.begin(), taken.end());
    if (taken.isEmpty())
        return;
    const qint64 most = taken.at((taken.size() - 1) * 95 / 100);
    std::printf("lab command done to snapshot published: median %lld ms, 95th percentile %lld ms, "
                "%lld of %d seen%s\n",
                static_cast<long long>(taken.at(taken.size() / 2)), static_cast<long long>(most),
                static_cast<long long>(taken.size()), times,
                targetText("< 1000 ms", most < 1000).constData());
}

// Slows down the commands that start Perl, read every disk or query a cluster daemon.
bool slowDownCommands(const BenchLab &lab)
{
    return slowDown(lab, u"qm"_s, 0.8) && slowDown(lab, u"vgs"_s, 0.3)
        && slowDown(lab, u"pvs"_s, 0.3) && slowDown(lab, u"iscsiadm"_s, 0.05)
        && slowDown(lab, u"drbdadm"_s, 0.02) && slowDown(lab, u"clustat"_s, 0.1)
        && slowDown(lab, u"cman_tool"_s, 0.02);
}
} // namespace

int main(int argc, char **argv)
{
    const Testing::PrivateData data;
    QCoreApplication app(argc, argv);
    const QStringList arguments = QCoreApplication::arguments();
    BenchLab lab;
    const ClusterProfile profile = lab.profile();
    const int seconds = arguments.value(1, u"60"_s).toInt();
    if (profile.machines.isEmpty() || !measureNodeProcesses(profile, seconds)
        || !compareWithSlowestProbe(profile, "commands that cost processor time alone")
        || !slowDownCommands(lab) || !compareWithSlowestProbe(profile, "slow commands")) {
        std::fprintf(stderr, "no complete snapshot of the training cluster\n");
        return 1;
    }
    Console console(profile);
    if (!timeToFirstSnapshot(console))
        return 1;
    QTest::qWait(3000);
    measureIdleTraffic(console, seconds);
    toggle(lab, console, arguments.value(2, u"40"_s).toInt());
    measureLossDetection(lab, console, 5);
    return 0;
}
