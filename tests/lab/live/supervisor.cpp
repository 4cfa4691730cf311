// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "supervisor.h"

#include "common/descendants.h"
#include "common/process.h"
#include "livestage.h"
#include "officetools/events.h"
#include "render/commands.h"
#include "statusreport.h"

#include <signal.h>
#include <sys/epoll.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/wait.h>

#include <algorithm>
#include <cerrno>
#include <ctime>
#include <filesystem>
#include <thread>

namespace Lab
{

namespace
{

constexpr Time filePeriod{200};

World newWorld(const Options &options)
{
    World world = options.bare ? bareWorld("127.0.0") : healthyWorld("127.0.0");
    if (options.office)
        world = Office::officeWorld("127.0.0");
    world.speed = options.speed;
    world.wallStart = std::time(nullptr);
    if (options.bootSeconds)
        world.settings.bootTime = Time{*options.bootSeconds * 1000};
    return world;
}

bool changesDrbd(const Control::Words &command)
{
    const auto verbs = {"connect", "disconnect", "primary", "secondary", "outdate", "invalidate"};
    return has(command, "drbdadm")
        && std::any_of(verbs.begin(), verbs.end(),
                       [&command](const char *verb) { return has(command, verb); });
}

} // namespace

Supervisor::Supervisor(Options options)
    : m_options(std::move(options)),
      m_site(m_options.folder, m_options.bare, m_options.redfish, m_options.office),
      m_fence(m_site), m_simulation(newWorld(m_options), m_fence),
      m_control(m_loop, [this](const Control::Words &words) { return handle(words); })
{
    m_fence.bind(m_simulation);
}

Supervisor::~Supervisor()
{
    shutDownLab();
}

void Supervisor::run()
{
    m_loop.setIdle([this] { return idle(); });
    m_loop.run();
    shutDownLab();
}

// Advances virtual time with the real clock. The returned timeout ends by the next event.
Time Supervisor::idle()
{
    follow();
    Time limit = filePeriod;
    if (const auto next = m_simulation.queue().next())
        limit = std::min(limit, *next / m_options.speed - m_loop.now() + Time{1});
    return limit;
}

void Supervisor::follow()
{
    m_simulation.runUntil(m_loop.now() * m_options.speed);
    for (auto &[name, machine] : m_machines)
        followMachine(machine);
    const World &world = m_simulation.world();
    for (BmcPathRelay &line : m_bmcPathRelays) {
        const Node &victim = world.node(line.victim);
        const bool own = victim.bmc.powered && victim.bmc.otherAddress.empty()
            && linkUp(world, "ipmi:" + victim.name);
        const bool open = line.observer ? bmcPath(world, line.observer, line.victim) : own;
        line.relay->setRelayMode(open ? RelayMode::Open : RelayMode::Silent);
        const auto delay = world.linkDelay.find("ipmi:" + victim.name);
        const Time latency = delay == world.linkDelay.end() ? Time{0} : delay->second;
        line.relay->setDelay(latency);
        if (line.observer == 0) {
            const RedfishBmc &redfish = m_redfish.at(line.victim);
            redfish.service->followPower();
            redfish.relay->setRelayMode(open ? RelayMode::Open : RelayMode::Silent);
            redfish.relay->setDelay(latency);
        }
    }
    for (const Node &node : world.nodes)
        followBmc(node);
    for (auto &[vmid, responder] : m_responders) {
        if (const Guest *guest = world.guest(vmid))
            responder->follow(world, *guest, m_simulation.queue().now());
    }
    if (m_loop.now() - m_filesWritten >= filePeriod)
        writeFiles();
}

// ipmi_sim reads its users only at startup.
void Supervisor::followBmc(const Node &node)
{
    const std::string access = node.bmc.login + "\n" + node.bmc.password + "\n" + node.bmc.level;
    std::string &before = m_bmcAccess[node.id];
    if (before.empty())
        before = access;
    if (access == before)
        return;
    if (m_bmcs[node.id] > 0) {
        ::kill(m_bmcs[node.id], SIGKILL); // reap() detects its exit
        return;
    }
    if (m_site.rewriteBmc(node.bmc, node.id))
        m_bmcs[node.id] = startBmc(m_site.bmcs().at(node.id));
    before = access;
}

RelayMode Supervisor::relayModeFor(const std::string &name) const
{
    const World &world = m_simulation.world();
    const auto relayMode = [&](const auto &machine) {
        if (!sshPath(world, name))
            return RelayMode::Silent;
        if (machine.stage != Stage::Up)
            return machine.absence == Absence::Refused ? RelayMode::Refused : RelayMode::Silent;
        return machine.hung || machine.sshdHung ? RelayMode::Held : RelayMode::Open;
    };
    for (const Node &node : world.nodes) {
        if (node.name == name)
            return relayMode(node);
    }
    return relayMode(world.quorum);
}

void Supervisor::followMachine(Machine &machine)
{
    const World &world = m_simulation.world();
    bool up = world.quorum.stage == Stage::Up;
    int boots = machine.boots;
    for (const Node &node : world.nodes) {
        if (node.name == machine.site.name) {
            up = node.stage == Stage::Up;
            boots = node.boots;
        }
    }
    if (machine.sshd > 0 && (!up || boots != machine.boots))
        stopMachine(machine);
    const auto delay = world.linkDelay.find("ssh:" + machine.site.name);
    machine.relay->setDelay(delay == world.linkDelay.end() ? Time{0} : delay->second);
    if (up && machine.sshd <= 0) {
        machine.sshd = startSshd(machine.site);
        machine.boots = boots;
    }
    machine.relay->setRelayMode(relayModeFor(machine.site.name));
}

// Kills all processes of a stopped machine: sshd, the sessions, and anything they left running.
void Supervisor::stopMachine(Machine &machine)
{
    std::vector<pid_t> victims = descendantsOf(machine.sshd);
    victims.push_back(machine.sshd);
    for (pid_t process : descendantsOf(::getpid())) {
        if (environmentOf(process, "BINOME_LAB_NODE") == machine.site.name)
            victims.push_back(process);
    }
    killAll(victims);
    for (const char *inMemory : {"/var/lock/binome", "/var/run/binome-lease", "/run/binome"}) {
        std::error_code error;
        std::filesystem::remove_all(machine.site.root + inMemory, error);
    }
    machine.sshd = -1;
    machine.relay->setRelayMode(relayModeFor(machine.site.name));
    machine.relay->serverDied();
}

void Supervisor::handleSignals()
{
    signalfd_siginfo info{};
    while (::read(m_signals.get(), &info, sizeof info) == static_cast<ssize_t>(sizeof info)) {
        if (info.ssi_signo == SIGCHLD)
            reap();
        else
            m_loop.stop();
    }
}

void Supervisor::reap()
{
    int status = 0;
    pid_t child = 0;
    while ((child = ::waitpid(-1, &status, WNOHANG)) > 0) {
        if (m_fence.childEnded(child, exitOf(status)))
            continue;
        for (auto &[name, machine] : m_machines)
            machine.sshd = machine.sshd == child ? -1 : machine.sshd;
        for (auto &[node, bmc] : m_bmcs)
            bmc = bmc == child ? -1 : bmc;
    }
}

void Supervisor::shutDownLab()
{
    if (m_ended)
        return;
    m_ended = true;
    // Close our own descriptors first: the search for processes needs some, and the start may have
    // failed because none were left.
    m_bmcPathRelays.clear();
    m_redfish.clear();
    m_responders.clear();
    m_machines.clear();
    m_control.close();
    m_signals.reset();
    // Orphans are reparented to this process, so a few rounds find them all. This can be slow on a
    // busy machine.
    const Time deadline = m_loop.now() + Time{20000};
    while (m_loop.now() < deadline) {
        const std::vector<pid_t> left = descendantsOf(::getpid());
        killAll(left);
        while (::waitpid(-1, nullptr, WNOHANG) > 0) { }
        if (left.empty())
            break;
        std::this_thread::sleep_for(std::chrono::milliseconds(2));
    }
    m_site.remove();
}

Reply Supervisor::runOnMachine(const std::string &machine, const Control::Words &command)
{
    followEdits();
    Reply reply = m_jobs.begin(m_office ? Office::runCommand(*m_office, machine, command)
                                        : runCommand(m_simulation, machine, command));
    // The real /proc/drbd and /etc/pve show a change as soon as the command returns.
    if (changesDrbd(command) || m_options.bare || has(command, "ha-manager")
        || has(command, "pvesr"))
        writeFiles();
    return reply;
}

Reply Supervisor::handle(const Control::Words &words)
{
    const std::string &verb = words.empty() ? std::string() : words.front();
    const Control::Words rest(words.empty() ? words.end() : words.begin() + 1, words.end());
    m_simulation.runUntil(m_loop.now() * m_options.speed);
    if (verb == "run" && !rest.empty())
        return runOnMachine(rest.front(), {rest.begin() + 1, rest.end()});
    if (verb == "go-on" && rest.size() == 2)
        return m_jobs.resumeJob(rest[0], rest[1]);
    if (verb == "interrupt" && rest.size() == 2) {
        m_jobs.interrupt(rest[0], rest[1]);
        return {};
    }
    if (verb == "event") {
        const auto refusal
            = m_office ? Office::applyEvent(*m_office, rest) : m_simulation.apply(rest);
        follow();
        writeFiles();
        return refusal ? Reply{1, {}, *refusal + "\n"} : Reply{};
    }
    if (verb == "status")
        return {0, statusReport(m_simulation, m_office.get(), m_site, has(rest, "--json")), {}};
    if (verb == "chassis")
        return chassis(rest);
    if (verb == "pdu")
        return pdu(rest);
    if (verb == "route")
        return route(rest);
    if (verb == "facts" && m_office)
        return {1, {}, "facts and scenarios need the Proxmox VE 3 cluster\n"};
    if (verb == "facts" && rest.size() == 1)
        return {0,
                factReport(m_simulation.world(), m_simulation.queue().now(),
                           std::strtoull(rest.front().c_str(), nullptr, 10)),
                {}};
    if (verb == "skew" && rest.size() == 1) {
        const Node *node = m_simulation.changeWorld().nodeNamed(rest[0]);
        return {0, std::to_string(node ? node->clockSkew.count() / 1000 : 0), {}};
    }
    if (verb == "speed")
        return {0, std::to_string(m_options.speed), {}};
    if (verb == "down") {
        m_loop.stop();
        return {};
    }
    return {64, {}, "unknown request\n"};
}

// ipmi_sim's chassis control: "get power", "set power 0", "set reset 1", "set shutdown 1".
Reply Supervisor::chassis(const Control::Words &words)
{
    const Node *node = words.size() >= 3 ? m_simulation.changeWorld().nodeNamed(words[0]) : nullptr;
    if (!node)
        return {1, {}, {}};
    const bool on = node->stage != Stage::Off;
    if (words[1] == "get")
        return {
            0, words[2] == "power" ? stringPrintf("power:%d\n", on) : words[2] + ":default\n", {}};
    if (words[1] != "set" || words.size() < 4)
        return {1, {}, {}};
    if (words[2] == "power")
        m_simulation.setPower(node->id, words[3] == "1");
    else if (words[2] == "reset")
        m_simulation.chassisReset(node->id);
    else if (words[2] == "shutdown")
        m_simulation.chassisShutdown(node->id);
    follow();
    writeFiles();
    return {};
}

// "NODE INPUT", from fence_apc.
Reply Supervisor::pdu(const Control::Words &words)
{
    const Node *node = words.size() == 2 ? m_simulation.changeWorld().nodeNamed(words[0]) : nullptr;
    const int exit = node ? m_fence.pdu().operate(m_simulation, node->id, words[1]) : 1;
    follow();
    writeFiles();
    return {exit, {}, exit == 1 ? "Unable to connect/login to fencing device\n" : ""};
}

// A node reaches the same address over its own links, which are cut separately from the
// workstation's.
Reply Supervisor::route(const Control::Words &words) const
{
    if (words.size() != 3)
        return {1, {}, {}};
    for (const Node &node : m_simulation.world().nodes) {
        for (const auto &[victim, bmc] : m_site.bmcs()) {
            if (node.name == words[0] && bmc.published.address == words[1])
                return {0,
                        bmc.fromNode.at(node.id).address + "\n"
                            + std::to_string(bmc.fromNode.at(node.id).port) + "\n",
                        {}};
        }
    }
    // No packet may leave the lab, whatever address a configuration names.
    const bool inside = words[1].starts_with(m_site.network() + ".")
        && words[1].find_first_not_of("0123456789.") == std::string::npos;
    return {0, (inside ? words[1] : m_site.network() + ".250") + "\n" + words[2] + "\n", {}};
}

} // namespace Lab
