// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/command.h"
#include "core/plan/plan.h"
#include "mechanisms/simulation.h"
#include "mechanisms/virtualfence.h"
#include "tests/fakecluster/shellenvironment.h"
#include "tests/faults/labboard.h"
#include "tests/faults/labprobes.h"
#include "tests/faults/screenjudge.h"

#include <map>

namespace Faults
{
struct VerbCase {
    Core::Verb verb;
    QString preparation = {}; // the events that make the verb possible on a healthy cluster
};

// Verbs that lead from a healthy cluster back to a healthy one.
struct Routine {
    QList<Core::Verb> verbs;
    QStringList intended = {}; // the troubles that the user accepts meanwhile
};

Routine routineOf(const Core::Verb &operands, const QList<Core::VerbKind> &kinds,
                  const QStringList &intended = {});

// Events in which NODE and GUEST are placeholders.
struct FaultMenu {
    QList<QStringList> atSteps; // by family
    QStringList inLives;
    std::chrono::seconds lasts; // in a life; longer than an alert may take
};

// A training cluster in virtual time. It judges by the simulation, never by the product's model.
class FaultyCluster
{
public:
    virtual ~FaultyCluster() = default;

    // Lab events and "wait SECONDS", separated by "; ". Stops at the first event that the lab
    // refuses, and returns the reason.
    QString play(const QString &events);
    void pass(Lab::Time time);
    // Returns nullopt if the connection is lost first. `meanwhile` is called as time passes.
    std::optional<Core::CommandOutput> run(int node, const Core::Command &command,
                                           const std::function<void()> &meanwhile);
    Core::ActionPlan plan(const Core::Verb &verb);
    Core::ActionPlan completed(Core::ActionPlan plan); // runs its queries

    Lab::Time now() { return m_simulation.queue().now(); }
    const Core::Clock &clock() const { return m_clock; }
    LabBoard &board() { return m_board; }
    const Lab::World &world() const { return m_simulation.world(); }
    Lab::Simulation &simulation() { return m_simulation; }
    // The console shares the watcher's probes, until it is opened again without their history.
    Core::SnapshotPtr snapshot() { return m_console ? m_console->poll() : watchedSnapshot(); }
    Core::SnapshotPtr watchedSnapshot() { return m_probes.poll(); }
    Core::SnapshotPtr firstSnapshotOfNewConsole() const { return m_probes.reopened().poll(); }
    void reopenConsole() { m_console.emplace(m_probes.reopened()); }

    virtual std::string stateDigest()
        = 0; // a poll is expensive, and needless while this is the same
    virtual Lab::Time longestPollInterval() const
    {
        return Lab::Time::max();
    } // of a step that waits
    std::set<int> runningGuests() const;
    virtual std::map<int, int> hostsOfGuests() const = 0; // 0 for a stopped guest
    virtual std::set<int> guestsMeantToRun() const = 0; // by their HA request, or else by onboot
    QStringList unreachableGuests() const; // as a client sees them
    GuestTruth guestTruth() const;
    virtual std::set<int> guestsThatRanTwice() const = 0;
    virtual QStringList
    volumesWithLostWrites() const = 0; // an acknowledged write is on neither disk
    virtual std::set<int> takeRolledBackGuests() = 0; // they have started from an older replica
    // What is wrong: "guest 100", "node 2", "copy r1", "vote".
    virtual QStringList troubles() const = 0;
    // Returns a test of whether a verb has taken effect since this call.
    virtual std::function<bool(const Core::Verb &)> effectTest() const = 0;

    virtual QList<VerbCase> verbCases() const = 0;
    virtual QList<Routine> routines(int node, int haGuest) const = 0;
    virtual QMap<Core::VerbKind, const char *> verbsWithoutRoutine() const = 0; // with the reason
    virtual FaultMenu faults() const = 0;
    virtual QStringList repairs() const = 0; // the events with which an administrator would go on
    virtual void forgetFaults() = 0; // those that have not struck yet

    // Called every few seconds while time passes.
    std::function<void()> consoleTick = [] {};
    std::function<void()> watcherTick = [] {};

protected:
    FaultyCluster(const Lab::World &world, quint64 seed);
    LabProbes &probes() { return m_probes; }

private:
    virtual std::optional<std::string> apply(const std::vector<std::string> &event) = 0;
    virtual Lab::Answer start(int node, const Core::Command &command) = 0;
    virtual ProbeOutputs probeOutputs(int node) = 0;
    virtual std::pair<QByteArray, QByteArray> configurationChange() = 0; // the old and the new text
    virtual void observe() { } // after each event

    Lab::VirtualFence m_fence;
    Lab::Simulation m_simulation;
    Testing::VirtualClock m_clock{[this] { return now(); }};
    LabBoard m_board{m_simulation};
    LabProbes m_probes;
    std::optional<LabProbes> m_console;
    Lab::Time m_nextTick{0};
};

inline const QStringList clusterNames{QStringLiteral("article"), QStringLiteral("office")};
QStringList chosenClusters(); // by BINOME_TRAINING_CLUSTER; by default both
std::unique_ptr<FaultyCluster> makeCluster(const QString &name, quint64 seed);
} // namespace Faults
