// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/collect/probestream.h"
#include "tests/fakecluster/fakeclock.h"
#include "tests/fakecluster/faketransport.h"

#include <QTest>

// Helpers that run probes in a local shell.
namespace ProbeTests
{
using namespace Core;
using namespace Testing;
using namespace std::chrono_literals;

inline Probe probe(const char *id, const QByteArray &script, std::chrono::milliseconds timeout = 5s,
                   qint64 cap = 256 * 1024)
{
    return {ProbeId(QString::fromLatin1(id)), script, 500ms, timeout, cap, ProbeChannel::Fast};
}

// Returns a probe whose output differs on every run, so an unchanged reply can only come from the
// cache.
inline Probe uniqueProbe(const char *id)
{
    return probe(id, "exec cat /proc/sys/kernel/random/uuid");
}

enum class Disk { Normal, Full };

// A probe channel that runs in the given shell, and the results that it has reported.
struct Channel {
    explicit Channel(const QList<Probe> &probes, ShellKind shell = ShellKind::Perl,
                     ProbeChannel kind = ProbeChannel::Slow, const QByteArray &banner = {},
                     Disk disk = Disk::Normal)
        : transport(shell)
    {
        transport.setBanner(banner);
        transport.setDiskFull(disk == Disk::Full);
        transport.open();
        if (!QTest::qWaitFor([&] { return transport.state() == TransportState::Ready; }))
            return;
        stream = std::make_unique<ProbeStream>(
            ProbeStreamSetup{NodeName(QStringLiteral("node1")), kind, probes, "binome:t:", false},
            transport, clock);
        QObject::connect(stream.get(), &ProbeStream::answered, stream.get(),
                         [this](int, const ProbeResult &result, bool isSame) {
                             results << result;
                             same << isSame;
                         });
        QObject::connect(stream.get(), &ProbeStream::broken, stream.get(),
                         [this](const Error &error) { errors << error; });
        QObject::connect(stream.get(), &ProbeStream::moved, stream.get(), [this](int) { ++moves; });
        QObject::connect(stream.get(), &ProbeStream::echoed, stream.get(),
                         [this](std::chrono::microseconds) { ++echoes; });
    }

    bool ready() const
    {
        return stream && QTest::qWaitFor([this] { return stream->idle(); }, 20'000);
    }
    bool answers(int count) const
    {
        return QTest::qWaitFor([this, count] { return results.size() >= count; }, 20'000);
    }
    // Requests a uniqueProbe(). Fails the test if there is no reply.
    bool isCached(int index) const
    {
        const auto count = int(results.size());
        stream->ask({index}, false);
        [&] { QVERIFY(answers(count + 1)); }();
        return same.value(count);
    }
    // QTRY_VERIFY would evaluate the condition again, when the cache may have expired.
    bool becomesCached(int index) const
    {
        return QTest::qWaitFor([this, index] { return isCached(index); }, 20'000);
    }
    bool completesPing() const
    {
        const int count = echoes;
        stream->ping();
        return QTest::qWaitFor([this, count] { return echoes > count; }, 20'000);
    }

    FakeClock clock;
    FakeTransport transport;
    std::unique_ptr<ProbeStream> stream;
    QList<ProbeResult> results;
    QList<bool> same;
    QList<Error> errors;
    int echoes = 0;
    int moves = 0;
};

inline void shells()
{
    QTest::addColumn<ShellKind>("shell");
    QTest::newRow("dash") << ShellKind::Dash;
    QTest::newRow("bash") << ShellKind::Bash;
    QTest::newRow("busybox") << ShellKind::Busybox;
    QTest::newRow("perl") << ShellKind::Perl;
}
} // namespace ProbeTests
