// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"
#include "core/stack/stacks.h"

#include <QMap>

namespace Testing
{
// The machines as a step sees them, with no thread and no real time. DRBD, LVM, rgmanager and qm
// commands change `snap` as the real ones would, and each poll advances a resync.
class FakeShell : public Core::Shell
{
public:
    explicit FakeShell(Core::ClusterSnapshot start) : snap(std::move(start)) { }

    Core::Expected<Core::CommandOutput> run(const Core::NodeName &on,
                                            const Core::Command &asked) override;
    Core::Expected<Core::PowerState> power(const Core::BmcRoute &of) override;
    Core::Expected<void> setPower(const Core::BmcRoute &of, Core::PowerState wanted) override;
    Core::Expected<void> order(const Core::BmcRoute &of, Core::BmcOperation order) override;
    Core::SnapshotPtr freshSnapshot() override;
    bool sleepFor(std::chrono::milliseconds) override { return !stopped && ++m_slept < patience; }
    bool isAbortRequested() const override { return recalled; }
    void reportProgress(const Core::StepProgress &progress) override
    {
        progressReports << progress;
    }

    Core::ClusterSnapshot snap = Core::withDetectedStack({}); // the current snapshot
    QStringList sent; // "node2# drbdadm secondary r1"
    QList<Core::StepProgress> progressReports;
    QMap<QString, Core::CommandOutput> answers; // canned outputs; these commands are not simulated
    QList<Core::NodeName> cut; // disconnected nodes, which never reply
    std::function<void(FakeShell &)> beforeEachPoll; // called before each poll
    std::function<void(FakeShell &, const QString &line)> beforeCommand;
    int pollCount = 0;
    int patience = 50; // number of sleeps until a step times out
    bool stopped = false;
    bool recalled = false; // the user aborts the running step
    bool commandsTakeEffect = true; // false: commands exit with 0 and change nothing
    Core::Bytes resync{256 * 1024 * 1024}; // a quarter is copied at each poll

    QMap<Core::NodeName, Core::PowerState> powers; // reported by the BMCs; unknown if missing
    QStringList ordered; // "node2 reset", "node2 off through node1"
    QMap<int, QByteArray> configs; // guest configurations, as qm prints them
    QMap<Core::NodeName, QByteArray> capacities; // meminfo and cpuinfo
    QByteArray migrationLog; // what a migration prints

    Core::DrbdResource &side(const Core::NodeName &node, const QString &resource);

private:
    Core::CommandOutput drbd(const Core::NodeName &on, const QStringList &words);
    Core::CommandOutput simulateDrbdVerb(const Core::NodeName &on, const QString &verb,
                                         const QString &resource, bool discard);
    Core::CommandOutput volumes(const Core::NodeName &on, const Core::Command &command);
    Core::CommandOutput init(const Core::NodeName &on, const QStringList &words);
    Core::CommandOutput fenceTool(const Core::NodeName &on, const QString &verb);
    void stopGroups(const Core::NodeName &on);
    void setGroups(const Core::NodeName &on, bool running);
    void leave(const Core::NodeName &on);
    void join(const Core::NodeName &on);
    void shutDown(const Core::NodeName &on, bool reboots);
    Core::CommandOutput migrate(const Core::Command &command);
    static Core::HaService *service(Core::Machine &machine, int id);
    void guest(const Core::NodeName &on, const Core::Command &command);
    static void closeVolumes(Core::Machine &machine, int id);
    void reconnectResource(const Core::NodeName &on, const QString &resource, bool discard);
    void advanceResyncs();

    QMap<QString, Core::NodeName> m_discards; // by resource: the side that discards its data
    QMap<QString, Core::NodeName> m_targets; // by resource: the target of a running resync
    int m_slept = 0;
};

// The result of the engine's step loop. The end state of the cluster is not checked.
struct FakeRun {
    int step = -1; // index of the step that ended the run; the step count if all were verified
    std::optional<Core::Error> error;
    bool done() const { return !error; }
};
// The user cancels before the step `cancelAt`.
FakeRun runPlan(const Core::ActionPlan &plan, FakeShell &shell, int cancelAt = -1);
} // namespace Testing
