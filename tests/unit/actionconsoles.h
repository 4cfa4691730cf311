// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/engine/clusterlock.h"
#include "core/base/clock.h"
#include "core/store/journal.h"
#include "tests/unit/actionrig.h"

#include <QDir>
#include <QFile>
#include <QTemporaryDir>

#include <memory>

// Several workstations that act on the same two nodes.
namespace ActionTests
{
// Two nodes simulated by folders. Any number of consoles can act on them.
struct Nodes {
    Nodes()
    {
        reach.roots[node1] = folder.filePath(u"the node's 1"_s);
        reach.roots[node2] = folder.filePath(u"node 2"_s);
    }
    QString lease(const NodeName &node) { return leasePath(reach.context(node)); }
    void setLease(const NodeName &node, const QByteArray &text)
    {
        QDir().mkpath(QFileInfo(lease(node)).path());
        QFile file(lease(node));
        if (file.open(QIODevice::WriteOnly))
            file.write(text);
    }
    QByteArray leaseText(const NodeName &node)
    {
        QFile file(lease(node));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    static qint64 uptime()
    {
        QFile file(u"/proc/uptime"_s);
        return file.open(QIODevice::ReadOnly) ? qint64(file.readAll().split(' ').first().toDouble())
                                              : 0;
    }
    // The release of a lease may still be pending when the outcome is reported.
    bool waitForLeaseRelease(const NodeName &node)
    {
        return QTest::qWaitFor([&] { return !QFile::exists(lease(node)); }, patience);
    }
    QByteArray heldUntil(qint64 end) const
    {
        return "other\n" + QByteArray::number(end) + "\n1393640045\nbob@office\n";
    }

    QTemporaryDir folder;
    FakeReach reach{{node1, node2}};
};

struct Console {
    Console(Nodes &where, const QString &user, Journal *journal = nullptr,
            std::shared_ptr<const Clock> clock = std::make_shared<SystemClock>())
        : runner(where.reach, setup(where, user, journal, std::move(clock)))
    {
        plan.title = message("do it");
        plan.touches = {node1};
        plan.confirmation.kind = ConfirmationKind::OneClick;
        Step one{.info = {.copies = CopyEffects::none()}};
        one.info.preview = u"true"_s;
        one.execute = [this](Shell &shell) {
            executed = true;
            return during ? during(shell) : Expected<void>();
        };
        one.verify = [](Shell &) { return Expected<void>(); };
        plan.steps = {one};
    }
    static ActionSetup setup(const Nodes &nodes, const QString &user, Journal *journal,
                             std::shared_ptr<const Clock> clock)
    {
        ActionSetup setup;
        setup.cluster = u"a/b c"_s;
        setup.user = user;
        setup.host = u"desk"_s;
        setup.lockFolder = nodes.folder.filePath(user); // one workstation per user
        setup.leases = true;
        setup.journal = journal;
        setup.clock = std::move(clock);
        return setup;
    }
    ActionRunPtr start()
    {
        const ActionRunPtr run
            = runner.run([this](const ClusterSnapshot &) { return plan; }, plan, approval);
        QObject::connect(run.get(), &ActionRun::noted, &runner,
                         [this](const Finding &note) { notes << note.id; });
        return run;
    }
    Outcome done()
    {
        const ActionRunPtr run = start();
        static_cast<void>(QTest::qWaitFor([&] { return run->outcome().has_value(); }, patience));
        return run->outcome().value_or(Outcome());
    }

    ActionPlan plan;
    Approval approval;
    std::function<Expected<void>(Shell &)> during;
    std::atomic<bool> executed = false;
    QStringList notes;
    ActionRunner runner;
};

template <typename T> T blockingResult(QFuture<T> future)
{
    future.waitForFinished();
    return future.result();
}
} // namespace ActionTests
