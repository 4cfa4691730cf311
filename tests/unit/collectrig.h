// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/collect/collector.h"
#include "tests/fakecluster/fakebmc.h"
#include "tests/fakecluster/fakeclock.h"
#include "tests/fakecluster/fakeprovider.h"
#include "tests/fakecluster/faketransport.h"

#include <QTest>

// A collector and the single machine that it polls.
namespace CollectTests
{
using namespace Core;
using namespace Testing;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

inline const NodeName node1(u"node1"_s);

inline std::shared_ptr<FakeProvider> provider(const QString &id, ProbeChannel channel,
                                              const QByteArray &script = {})
{
    return std::make_shared<FakeProvider>(id, channel, script);
}

// One machine whose probe outputs are files. Time passes only through advance(): each step is one
// collector tick, and processes the replies that the shells sent meanwhile.
struct Rig {
    explicit Rig(const Providers &providers = {provider(u"fast"_s, ProbeChannel::Fast)})
        : store(clock), collector(
                            store, providers,
                            [this](const BmcAddress &, const Password &) {
                                return std::make_unique<FakeBmc>(bmc);
                            },
                            clock)
    {
        auto own = std::make_unique<FakeTransport>();
        transport = own.get();
        Machine machine;
        machine.name = node1;
        store.reset(u"c"_s, {machine});
        collector.add({{node1, MachineKind::Node, files.root()}, false, std::move(own)});
        QObject::connect(&store, &SnapshotStore::published, &collector,
                         [this](const SnapshotPtr &) { ++publications; });
        QObject::connect(&collector, &Collector::observed, &collector,
                         [this](const ProbeResult &result) { observed << result; });
        files.write(u"/fast"_s, "up 1\n");
    }

    Machine machine() const { return store.current()->machines.value(node1); }
    int uptime() const { return int(machine().uptime.value.value_or(Uptime{-1s}).up.count()); }
    ContactState contact() const { return machine().contact.state; }

    // Advances in steps of 100 ms until the condition holds or the simulated `time` has passed.
    bool within(std::chrono::milliseconds time, const std::function<bool()> &condition)
    {
        for (auto passed = 0ms; passed <= time; passed += 100ms) {
            QTest::qWait(1);
            (void)QTest::qWaitFor([this] { return !transport->awaiting(); }, patience);
            (void)QTest::qWaitFor([this] { return !collector.hasUnpublishedResults(); }, patience);
            if (condition())
                return true;
            clock.advance(100ms);
            collector.tick();
        }
        return false;
    }
    bool started()
    {
        collector.open();
        return within(20s, [this] { return collector.settled(); });
    }

    FakeClock clock;
    FakeMachineFiles files;
    std::shared_ptr<FakeBmcState> bmc = std::make_shared<FakeBmcState>();
    SnapshotStore store;
    Collector collector;
    FakeTransport *transport;
    // Real time to wait for the shells, in ms. Lower it in tests where a shell is meant to hang.
    int patience = 30'000;
    int publications = 0;
    QList<ProbeResult> observed;
};
} // namespace CollectTests
