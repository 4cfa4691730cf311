// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/fakecluster/fakeshell.h"

#include <algorithm>

// Init scripts, the fence domain and the power of the fake machines.
namespace Testing
{
using namespace Core;

namespace
{
CommandOutput exitWith(int exitCode)
{
    CommandOutput output;
    output.exitCode = exitCode;
    return output;
}

Error notRunning()
{
    return {ErrorKind::CommandFailed, message("cman is not running"), {}};
}

int idOf(const NodeName &node)
{
    return node.text().right(1).toInt();
}

ClustatNode *findClustatNode(Machine &by, const NodeName &node)
{
    for (qsizetype i = 0; by.ha.value && i < by.ha.value->nodes.size(); ++i) {
        if (by.ha.value->nodes[i].name == node)
            return &by.ha.value->nodes[i];
    }
    return nullptr;
}

void setMember(Machine &by, const NodeName &node, bool in)
{
    for (qsizetype i = 0; by.members.value && i < by.members.value->size(); ++i) {
        Member &one = (*by.members.value)[i];
        if (one.name != node || (one.state == MemberState::Member) == in)
            continue;
        one.state = in ? MemberState::Member : MemberState::Dead;
        one.incarnation += in ? 4 : 0;
        by.quorum.value->totalVotes += in ? 1 : -1;
    }
}

void setInDomain(Machine &by, const NodeName &node, bool in)
{
    if (!by.fenceDomain.value)
        return;
    by.fenceDomain.value->members.removeAll(idOf(node));
    if (in)
        by.fenceDomain.value->members << idOf(node);
}

bool isFakeCmanRunning(const Machine &machine)
{
    return !machine.quorum.error;
}
} // namespace

void FakeShell::setGroups(const NodeName &on, bool running)
{
    for (Machine &machine : snap.machines) {
        if (ClustatNode *node = findClustatNode(machine, on))
            node->haManager = running;
        if (machine.name == on && machine.ha.value)
            machine.ha.value->managerResponds = running;
    }
}

// The node's services restart on the other node, as on a real cluster.
void FakeShell::stopGroups(const NodeName &on)
{
    setGroups(on, false);
    const NodeName other = peerOf(snap, on);
    for (Machine &machine : snap.machines) {
        for (qsizetype i = 0; machine.ha.value && i < machine.ha.value->services.size(); ++i) {
            HaService &service = machine.ha.value->services[i];
            if (service.owner != on)
                continue;
            service.owner = other;
            const int id = service.guest;
            snap.machines[on].running.value->ids.removeAll(id);
            if (!snap.machines[other].running.value->ids.contains(id))
                snap.machines[other].running.value->ids << id;
        }
    }
}

void FakeShell::leave(const NodeName &on)
{
    for (Machine &machine : snap.machines) {
        setMember(machine, on, false);
        setInDomain(machine, on, false);
    }
    Machine &own = snap.machines[on];
    own.quorum.error = own.members.error = own.fenceDomain.error = own.ha.error = notRunning();
}

void FakeShell::join(const NodeName &on)
{
    Machine &own = snap.machines[on];
    own.quorum.error.reset();
    own.members.error.reset();
    own.fenceDomain.error.reset();
    own.ha.error.reset();
    for (Machine &machine : snap.machines)
        setMember(machine, on, true);
}

CommandOutput FakeShell::init(const NodeName &on, const QStringList &words)
{
    const bool groups = words[0] == QStringLiteral("rgmanager");
    Machine &own = snap.machines[on];
    if (words[1] == QStringLiteral("status")) {
        const bool runs
            = groups ? own.ha.value && own.ha.value->managerResponds : isFakeCmanRunning(own);
        return exitWith(runs ? 0 : 3);
    }
    const bool starts = words[1] == QStringLiteral("start");
    if (groups && starts)
        setGroups(on, true);
    else if (groups)
        stopGroups(on);
    else if (starts)
        join(on);
    else if (own.fenceDomain.value && own.fenceDomain.value->members.contains(idOf(on)))
        return exitWith(1); // FENCE_JOIN is "no" on Proxmox VE: "Stopping fenced... [FAILED]"
    else
        leave(on);
    return exitWith(0);
}

CommandOutput FakeShell::fenceTool(const NodeName &on, const QString &verb)
{
    const bool joins = verb == QStringLiteral("join");
    for (Machine &machine : snap.machines)
        setInDomain(machine, on, joins);
    snap.machines[on].fenceDomain.error = joins ? std::nullopt : std::optional(notRunning());
    return exitWith(0);
}

void FakeShell::shutDown(const NodeName &on, bool reboots)
{
    stopGroups(on);
    leave(on);
    Machine &own = snap.machines[on];
    own.running.value->ids.clear();
    if (!reboots) {
        own.contact.state = ContactState::Lost;
        powers[on] = PowerState::Off;
        return;
    }
    own.uptime.value = Uptime{std::chrono::seconds(5)};
    join(on);
    static_cast<void>(fenceTool(on, QStringLiteral("join")));
    setGroups(on, true);
}

Expected<PowerState> FakeShell::power(const BmcRoute &of)
{
    return powers.value(of.of, PowerState::Unknown);
}

Expected<void> FakeShell::setPower(const BmcRoute &of, PowerState wanted)
{
    const QString by
        = of.through.isEmpty() ? QString() : QStringLiteral(" through ") + of.through.text();
    const bool off = wanted == PowerState::Off;
    ordered << of.of.text() + (off ? QStringLiteral(" off") : QStringLiteral(" on")) + by;
    if (!commandsTakeEffect)
        return {};
    powers[of.of] = off ? PowerState::Off : PowerState::On;
    if (off)
        return {};
    snap.machines[of.of].contact.state = ContactState::Connected;
    snap.machines[of.of].uptime.value = Uptime{std::chrono::seconds(5)};
    join(of.of);
    setGroups(of.of, true);
    return {};
}

Expected<void> FakeShell::order(const BmcRoute &of, BmcOperation order)
{
    const QString by
        = of.through.isEmpty() ? QString() : QStringLiteral(" through ") + of.through.text();
    const QString words[]
        = {QStringLiteral(" reset"), QStringLiteral(" soft"), QStringLiteral(" identify")};
    ordered << of.of.text() + words[int(order)] + by;
    if (commandsTakeEffect && order == BmcOperation::Reset) {
        leave(of.of);
        snap.machines[of.of].contact.state = ContactState::Connected;
        snap.machines[of.of].uptime.value = Uptime{std::chrono::seconds(5)};
        join(of.of);
    } else if (commandsTakeEffect && order == BmcOperation::SoftOff) {
        shutDown(of.of, false);
    }
    return {};
}
} // namespace Testing
