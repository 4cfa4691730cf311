// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/faultycluster.h"

#include "core/action/configuration/nodeconffile.h"
#include "core/stack/stacks.h"
#include "tests/faults/articlecluster.h"
#include "tests/faults/faultyconsole.h"
#include "tests/faults/officecluster.h"

#include <algorithm>

namespace Faults
{
using namespace std::chrono_literals;
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
Lab::World seededWorld(Lab::World world, quint64 seed)
{
    world.chance = Lab::Chance(seed);
    world.wallStart = Testing::VirtualClock::epoch;
    return world;
}

} // namespace

FaultyCluster::FaultyCluster(const Lab::World &world, quint64 seed)
    : m_simulation(seededWorld(world, seed), m_fence), m_probes(m_simulation, [this](int node) {
          ProbeOutputs outputs = probeOutputs(node);
          outputs["jobs"].out = m_board.probeOutput(node);
          return outputs;
      })
{
    m_fence.bind(m_simulation);
}

QString FaultyCluster::play(const QString &events)
{
    for (const QString &event : events.split(u"; "_s, Qt::SkipEmptyParts)) {
        std::vector<std::string> words;
        for (const QString &word : event.split(u' '))
            words.push_back(word.toStdString());
        if (words.front() == "wait")
            pass(std::chrono::seconds(std::stoi(words.back())));
        else if (const auto refusal = apply(words))
            return event + u": "_s + QString::fromStdString(*refusal);
    }
    return {};
}

std::set<int> FaultyCluster::runningGuests() const
{
    std::set<int> running;
    for (const auto &[guest, host] : hostsOfGuests()) {
        if (host != 0)
            running.insert(guest);
    }
    return running;
}

QStringList FaultyCluster::unreachableGuests() const
{
    QStringList guests;
    for (const auto &[guest, host] : hostsOfGuests()) {
        if (host == 0 || !isReachable(world(), host))
            guests << QString::number(guest);
    }
    return guests;
}

GuestTruth FaultyCluster::guestTruth() const
{
    const std::set<int> meant = guestsMeantToRun();
    GuestTruth truth;
    for (const auto &[guest, host] : hostsOfGuests()) {
        if (host != 0 && isReachable(world(), host))
            truth.serving.insert(guest);
        else if (meant.contains(guest))
            truth.missed.insert(guest);
    }
    return truth;
}

void FaultyCluster::pass(Lab::Time time)
{
    for (const Lab::Time end = now() + time; now() < end;) {
        if (now() >= m_nextTick) {
            m_nextTick = now() + 3s;
            consoleTick();
            watcherTick();
        }
        m_simulation.runUntil(
            std::min({end, m_nextTick, m_simulation.queue().next().value_or(end)}));
        observe();
    }
}

std::optional<Core::CommandOutput> FaultyCluster::run(int node, const Core::Command &command,
                                                      const std::function<void()> &meanwhile)
{
    const Lab::Time end = now() + command.timeout;
    Core::CommandOutput output;
    for (Lab::Answer answer = start(node, command);;) {
        m_simulation.settle();
        output.out += QByteArray::fromStdString(answer.out);
        output.err += QByteArray::fromStdString(answer.err);
        output.exitCode = answer.exit;
        if (!answer.next)
            return output;
        pass(500ms);
        meanwhile();
        if (!isReachable(world(), node) || now() > end)
            return std::nullopt;
        answer = answer.next(answer.prompt.empty() ? std::string()
                                                   : command.input.trimmed().toStdString());
    }
}

ActionPlan FaultyCluster::completed(ActionPlan plan)
{
    while (const std::optional<PlanQuery> query = plan.query)
        plan = query->complete(FaultyConsole(*this).run(query->on, query->command));
    return plan;
}

ActionPlan FaultyCluster::plan(const Verb &verb)
{
    if (verb.kind != VerbKind::ActivateConfig)
        return completed(planVerb(verb, *snapshot()));
    const auto [running, next] = configurationChange();
    return planActivation({.text = next, .openedSha256 = sha256Of(running), .running = running},
                          *snapshot());
}

Routine routineOf(const Verb &operands, const QList<VerbKind> &kinds, const QStringList &intended)
{
    Routine routine{.intended = intended};
    for (const VerbKind kind : kinds)
        routine.verbs.emplace_back(operands).kind = kind;
    return routine;
}

QStringList chosenClusters()
{
    return clusterNames.filter(qEnvironmentVariable("BINOME_TRAINING_CLUSTER"));
}

std::unique_ptr<FaultyCluster> makeCluster(const QString &name, quint64 seed)
{
    if (name == u"office")
        return std::make_unique<OfficeCluster>(seed);
    return std::make_unique<ArticleCluster>(seed);
}
} // namespace Faults
