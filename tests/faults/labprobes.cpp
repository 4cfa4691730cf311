// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/labprobes.h"

#include "core/stack/stacks.h"
#include "mechanisms/fencesetup.h"

#include <QCache>

namespace Faults
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
// A node asks with the password of its own cluster.conf.
bool bmcAnswers(const Lab::World &world, int asker, int node)
{
    if (!Lab::bmcPath(world, asker, node))
        return false;
    const auto methods
        = world.node(asker).conf.fencing ? Lab::fenceJobs(world, asker, node) : std::nullopt;
    return !methods || methods->front().empty()
        || Lab::inputValue(methods->front().front().input, "passwd")
        == world.node(node).bmc.password;
}

QList<Patch> contactAndPower(const Lab::World &world, int node, const Contact &contact)
{
    const BmcFact power{
        {BmcState{world.node(node).stage == Lab::Stage::Off ? PowerState::Off : PowerState::On}}};
    const BmcFact silence{{std::nullopt, Error{ErrorKind::Timeout, message("no reply"), {}}}};
    const int peer = Lab::World::peerOf(node);
    return {{nodeName(node),
             Workstation(),
             {ContactFact{contact}, world.node(node).bmc.powered ? power : silence}},
            {nodeName(node), nodeName(peer), {bmcAnswers(world, peer, node) ? power : silence}}};
}

// The trials of a test replay the same events until their fault, so most results were parsed
// before.
Patch parsedOnce(const ProbeResult &result)
{
    constexpr qsizetype bytesKept = 8 << 20;
    static QCache<QByteArray, Patch> parsed(bytesKept);
    const QByteArray key = QByteArrayList{result.machine.text().toUtf8(),
                                          result.probe.text().toUtf8(),
                                          QByteArray::number(result.at.toMSecsSinceEpoch()),
                                          QByteArray::number(result.exitCode),
                                          result.errors,
                                          result.output}
                               .join('\0');
    if (const Patch *known = parsed.object(key))
        return *known;
    const Patch patch = probeOf(result.probe)->read(result);
    parsed.insert(key, new Patch(patch), key.size());
    return patch;
}

ContactState contactStateOf(const Lab::World &world, int node)
{
    if (world.node(node).running() && world.node(node).installed.wiped)
        return ContactState::Refused;
    return isReachable(world, node) ? ContactState::Connected : ContactState::Lost;
}
} // namespace

NodeName nodeName(int node)
{
    return NodeName(u"node%1"_s.arg(node));
}

int nodeNumber(const NodeName &node)
{
    return node.text().endsWith(u'1') ? 1 : 2;
}

bool isReachable(const Lab::World &world, int node)
{
    return world.node(node).running() && Lab::sshPath(world, world.nameOf(node))
        && !world.node(node).installed.wiped;
}

LabProbes::LabProbes(Lab::Simulation &simulation, std::function<ProbeOutputs(int node)> outputsOf)
    : m_simulation(simulation), m_outputsOf(std::move(outputsOf))
{
    for (const int node : {1, 2})
        m_snapshot.machines[nodeName(node)].name = nodeName(node);
    m_snapshot = withDetectedStack(m_snapshot);
}

void LabProbes::add(const Patch &facts)
{
    m_steadyFacts << facts;
    m_snapshot = withDetectedStack(applied(m_snapshot, facts));
}

LabProbes LabProbes::reopened() const
{
    LabProbes probes(m_simulation, m_outputsOf);
    probes.m_snapshot.kind = m_snapshot.kind;
    probes.m_steadyFacts = m_steadyFacts;
    return probes;
}

QList<Patch> LabProbes::pollNode(int node, const QDateTime &now)
{
    const ContactState state = contactStateOf(m_simulation.world(), node);
    Contact contact = m_snapshot.machines[nodeName(node)].contact;
    const bool hasChanged = contact.state != state;
    if (hasChanged)
        contact = {state, now};
    if (state == ContactState::Refused)
        contact.error = Error{ErrorKind::HostKeyChanged, message("the host key has changed"), {}};
    QList<Patch> patches = contactAndPower(m_simulation.world(), node, contact);
    if (!isReachable(m_simulation.world(), node))
        return patches;
    for (const Patch &facts : std::as_const(m_steadyFacts)) {
        if (hasChanged && facts.machine == nodeName(node))
            patches << facts;
    }
    for (const auto &[id, answer] : m_outputsOf(node)) {
        const auto [last, isFirst] = m_lastOutputs[node].try_emplace(id);
        if (!isFirst && last->second.exit == answer.exit && last->second.out == answer.out)
            continue;
        last->second = answer;
        patches << parsedOnce({.machine = nodeName(node),
                               .probe = ProbeId(QString::fromStdString(id)),
                               .exitCode = answer.exit,
                               .output = QByteArray::fromStdString(answer.out),
                               .errors = QByteArray::fromStdString(answer.err),
                               .at = now});
    }
    return patches;
}

SnapshotPtr LabProbes::poll()
{
    const QDateTime now = QDateTime::fromSecsSinceEpoch(m_simulation.world().wallStart, Qt::UTC)
                              .addMSecs(m_simulation.queue().now().count());
    m_snapshot = applied(m_snapshot, pollNode(1, now) + pollNode(2, now));
    for (Doubled &guest : m_snapshot.doubled) // all probes ran at the same moment
        guest.awaited.clear();
    return std::make_shared<const ClusterSnapshot>(m_snapshot);
}
} // namespace Faults
