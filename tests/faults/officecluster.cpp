// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/officecluster.h"

#include "officetools/events.h"
#include "officetools/pvefiles.h"
#include "tests/faults/faultyconsole.h"

#include <algorithm>
#include <sstream>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace Faults
{
namespace
{
// The seed also chooses the time of day, and with it the moments of the replications and backups.
Lab::Time startOffset(quint64 seed)
{
    return std::chrono::seconds(seed * 1237 % 3600);
}

bool isInCluster(const Lab::Node &node, const Office::State &state)
{
    return node.running() && state.node(node.id).memory.units.contains("corosync");
}

QStringList repairsOfOfficeNode(const Lab::Node &node, const Office::State &state)
{
    const Office::NodeState &local = state.node(node.id);
    QStringList events;
    if (node.stage == Lab::Stage::Off || node.hung)
        events << u"power-cut NODE; boot NODE"_s;
    if (local.pool.mirror == Office::Mirror::Degraded)
        events << u"disk-replace NODE rpool"_s;
    if (node.running() && !local.memory.units.contains("pve-ha-lrm"))
        events << u"on NODE systemctl start corosync corosync-qdevice pve-ha-crm pve-ha-lrm"_s;
    if (local.packages == Office::Packages::HalfConfigured)
        events << u"on NODE dpkg --configure -a; wait 45"_s;
    if (state.shared.manager.maintenanceRequests.contains(node.id))
        events << u"on NODE ha-manager crm-command node-maintenance disable NODE"_s;
    return events.replaceInStrings(u"NODE"_s, nodeName(node.id).text());
}

QString repairOfGuest(const Office::GuestConfig &guest, const Office::State &state)
{
    const Office::NodeState &local = state.node(guest.node);
    const QString tool = guest.isContainer ? u"pct"_s : u"qm"_s;
    const auto service = state.shared.manager.services.find(guest.id);
    if (!guest.lock.empty() && !local.memory.backup && local.memory.migrationLocks.empty())
        return tool + u" unlock %1"_s;
    if (service != state.shared.manager.services.end()
        && service->second.state == Office::HaState::Error)
        return u"ha-manager set %1 --state disabled"_s;
    if (guest.onboot && state.hostOf(guest.id) == 0)
        return tool + u" start %1"_s;
    if (state.shared.jobs.contains(guest.id) && !state.isReplicated(guest.id))
        return state.shared.jobs.at(guest.id).disabled ? u"pvesr enable %1-0"_s
                                                       : u"pvesr schedule-now %1-0"_s;
    return {};
}

QStringList erasedVolumesOf(int guest, const Office::State &state)
{
    QStringList volumes;
    for (const std::string &name : state.shared.guests.at(guest).volumes()) {
        const auto holdsAll = [&](const Office::NodeState &node) {
            return node.pool.volumes.contains(name)
                && (!state.acknowledged.contains(name)
                    || node.pool.volumes.at(name).writes == state.acknowledged.at(name));
        };
        if (std::ranges::none_of(state.nodes, holdsAll))
            volumes << QString::fromStdString(name);
    }
    return volumes;
}

bool hasLastBackupFailed(const Lab::Node &node)
{
    const auto last
        = std::find_if(node.tasks.rbegin(), node.tasks.rend(), [](const Lab::NodeTask &task) {
              return task.name.find(":vzdump:") != std::string::npos;
          });
    return last != node.tasks.rend() && !last->status.empty() && last->status != "OK";
}

void moveConfiguration(Office::Cluster &cluster, int id)
{
    const Office::GuestConfig &guest = cluster.state().shared.guests.at(id);
    const Office::Host target = cluster.host(guest.node).peer();
    Office::editSharedFile(target, Office::guestFilePath(guest, target.name()), "");
}

Lab::Simulation &advanced(Lab::Simulation &simulation, Lab::Time time)
{
    simulation.runUntil(time);
    return simulation;
}
} // namespace

Office::SharedFiles officeLayoutWith(const std::set<int> &guests)
{
    Office::SharedFiles layout = Office::officeLayout();
    const auto isLeftOut = [&guests](const auto &entry) { return !guests.contains(entry.first); };
    std::erase_if(layout.guests, isLeftOut);
    std::erase_if(layout.jobs, isLeftOut);
    std::erase_if(layout.resources, isLeftOut);
    return layout;
}

OfficeCluster::OfficeCluster(quint64 seed, const Office::SharedFiles &layout)
    : FaultyCluster(Office::officeWorld("127.99.1"), seed),
      m_office(advanced(simulation(), startOffset(seed)), layout)
{
    for (const Office::Host host : m_office.hosts()) {
        m_scripts.try_emplace(host.name(), host, board());
        const NodeName name = nodeName(host.id());
        probes().add(
            {name, name, {ProvidersFact{u"corosync jobs net proxmoxve qm"_s.split(u' ')}}});
    }
    simulation().readFile = [this](const std::string &node, const std::string &path) {
        return m_scripts.at(node).files["/" + path];
    };
    m_office.removeFile = [this](const std::string &node, const std::string &path) {
        m_scripts.at(node).files.erase("/" + path);
    };
    snapshot();
}

std::optional<std::string> OfficeCluster::apply(const std::vector<std::string> &event)
{
    // Some verbs are possible only after one of Binôme's own changes.
    if (event.front() == "interrupt-update")
        FaultyConsole(*this, {.step = 3, .kind = FaultKind::KilledConsole})
            .runPlan(plan({VerbKind::UpdateNodes, nodeName(2)}));
    else if (event.front() == "activate-conf")
        FaultyConsole(*this).runPlan(plan({VerbKind::ActivateConfig}));
    else if (event.front() == "restore")
        FaultyConsole(*this).runPlan(
            plan({VerbKind::RestoreNode, NodeName(QString::fromStdString(event.back()))}));
    else if (event.front() == "move-back")
        moveConfiguration(m_office, std::stoi(event.back()));
    else
        return Office::applyEvent(m_office, event);
    return std::nullopt;
}

Lab::Answer OfficeCluster::start(int node, const Command &command)
{
    return m_scripts.at(world().nameOf(node)).start(command);
}

// corosync-qdevice reads its timeout only when it starts.
std::pair<QByteArray, QByteArray> OfficeCluster::configurationChange()
{
    const QByteArray running = QByteArray::fromStdString(state().shared.corosyncConf);
    QByteArray next = running;
    next.replace("config_version: ", "config_version: 1")
        .replace("model: net\n", "model: net\n    timeout: 11000\n");
    return {running, next};
}

std::string OfficeCluster::stateDigest()
{
    std::ostringstream digest;
    for (const Office::Host host : m_office.hosts()) {
        const Office::Memory &memory = host.memory();
        digest << isReachable(world(), host.id()) << memory.corosync.seesPeer
               << memory.corosync.hasVote << memory.units.size() << memory.guests.size()
               << host.local().pool.volumes.size()
               << int(state().shared.manager.nodes.at(host.id())) << board().probeOutput(host.id());
    }
    for (const auto &[guest, service] : state().shared.manager.services)
        digest << int(service.state) << service.node;
    digest << world().cut.size();
    return digest.str();
}

std::map<int, int> OfficeCluster::hostsOfGuests() const
{
    std::map<int, int> hosts;
    for (const auto &[id, guest] : state().shared.guests)
        hosts[id] = state().hostOf(id);
    return hosts;
}

std::set<int> OfficeCluster::guestsMeantToRun() const
{
    std::set<int> guests;
    const auto &requests = state().shared.resources;
    for (const auto &[id, guest] : state().shared.guests) {
        if (requests.contains(id) ? requests.at(id) == Office::HaRequest::Started : guest.onboot)
            guests.insert(id);
    }
    return guests;
}

QStringList OfficeCluster::volumesWithLostWrites() const
{
    QStringList volumes;
    for (const int guest : runningGuests())
        volumes << erasedVolumesOf(guest, state());
    return volumes;
}

// Includes a guest that has failed over, but could not start.
std::set<int> OfficeCluster::takeRolledBackGuests()
{
    std::set<int> guests = std::exchange(m_office.state().rolledBack, {});
    for (const auto &[id, guest] : state().shared.guests) {
        if (!erasedVolumesOf(id, state()).isEmpty())
            guests.insert(id);
    }
    return guests;
}

QStringList OfficeCluster::troubles() const
{
    QStringList troubles;
    for (const auto &[id, guest] : state().shared.guests) {
        if (guest.onboot && state().hostOf(id) == 0)
            troubles << u"guest %1"_s.arg(id);
        if (state().shared.jobs.contains(id) && !state().isReplicated(id))
            troubles << u"replica %1"_s.arg(id);
    }
    for (const Lab::Node &node : world().nodes) {
        if (!isInCluster(node, state()))
            troubles << u"node %1"_s.arg(node.id);
        else if (state().node(node.id).pool.mirror == Office::Mirror::Degraded)
            troubles << u"pool node%1"_s.arg(node.id);
        if (hasLastBackupFailed(node)
            || state().node(node.id).memory.backup.value_or(Office::Backup()).hasErrors)
            troubles << u"backup"_s;
    }
    if (!world().cut.empty() && state().nodesJoined.value)
        troubles << u"link"_s;
    if (!world().quorum.running())
        troubles << u"vote"_s;
    return troubles;
}

FaultMenu OfficeCluster::faults() const
{
    return {.atSteps
            = {{u"cut sync"_s, u"cut lan; cut sync"_s, u"cut lan:NODE"_s, u"cut ssh:NODE"_s,
                u"power-cut quorum"_s},
               {u"power-cut NODE"_s, u"kill NODE"_s, u"hang NODE"_s},
               {u"on NODE vzdump --all"_s, u"pool-full NODE"_s,
                u"guest-start-fails 201 NODE; guest-start-fails 204 NODE; upgrade-fails NODE"_s}},
            .inLives
            = {u"power-cut NODE"_s, u"kill NODE"_s, u"hang NODE"_s, u"power-cut quorum"_s,
               u"cut sync"_s, u"guest-stop 104"_s,
               u"guest-start-fails GUEST node1; guest-start-fails GUEST node2; guest-stop GUEST"_s,
               u"disk-fail NODE rpool"_s, u"replica-destroy GUEST"_s},
            .lasts = 240s};
}

QStringList OfficeCluster::repairs() const
{
    QStringList events;
    if (world().quorum.stage == Lab::Stage::Off)
        events << u"boot quorum"_s;
    for (const std::string &link : world().cut)
        events << u"heal "_s + QString::fromStdString(link);
    for (const Lab::Node &node : world().nodes)
        events << repairsOfOfficeNode(node, state());
    if (!state().nodesJoined.value)
        return events;
    if (state().shared.manager.arming != Office::Arming::Armed)
        events << u"on node1 ha-manager crm-command arm-ha"_s;
    for (const auto &[id, guest] : state().shared.guests) {
        if (!state()
                 .node(guest.node)
                 .pool.volumes.contains(guest.volumes().back())) // it failed over without a replica
            events << u"move-back %1"_s.arg(id);
        else if (const QString command = repairOfGuest(guest, state()); !command.isEmpty())
            events << u"on node%1 "_s.arg(guest.node) + command.arg(id);
    }
    const auto isBackingUp
        = [](const Office::NodeState &node) { return node.memory.backup.has_value(); };
    if (events.isEmpty() && std::ranges::any_of(world().nodes, hasLastBackupFailed)
        && std::ranges::none_of(state().nodes, isBackingUp))
        events << u"on node1 vzdump --all; on node2 vzdump --all; wait 150"_s;
    return events;
}

void OfficeCluster::forgetFaults()
{
    play(u"clear-faults node1; clear-faults node2"_s);
}
} // namespace Faults
