// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/officepairs.h"

#include "officetools/pvefiles.h"

#include <QRegularExpression>

#include <algorithm>

namespace Faults
{
using namespace Core;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// HA fences and recovers within four minutes.
constexpr auto officeSettles = 240s;

int haGuestOf(int node)
{
    return node == 1 ? 101 : 103;
}

// On a healthy cluster the migration is typed, so that the second fault strikes during it.
PairFault migrationOfGuest(const Office::State &state, int node, bool isHealthy)
{
    PairFault fault{.kind = u"migrate"_s, .node = node, .settles = 14s};
    const int guest = haGuestOf(node);
    const NodeName target = nodeName(Lab::World::peerOf(node));
    if (!state.runsOn(guest, node))
        return fault;
    if (isHealthy)
        fault.begins = u"on %1 ha-manager migrate vm:%2 %1"_s.arg(target.text()).arg(guest);
    else
        fault.verb = Verb{.kind = VerbKind::Migrate, .target = target, .vmid = guest};
    return fault;
}

QList<PairFault> officeFaultsOfNode(const Lab::World &world, int node)
{
    QStringList shutdowns;
    for (const int id : {node, Lab::World::peerOf(node)}) {
        if (world.node(id).running())
            shutdowns << u"shutdown "_s + nodeName(id).text();
    }
    QList<PairFault> faults{
        {u"power"_s, node, u"power-cut NODE"_s, u"boot NODE"_s},
        {u"bmc"_s, node, u"power-cut NODE --with-bmc"_s, u"boot NODE"_s},
        {u"suspend"_s, node, u"pool-suspend NODE"_s, u"clear-faults NODE"_s},
        {u"pool"_s, node, u"pool-recreate NODE"_s},
        {u"wipe"_s, node, u"wipe NODE"_s},
        {u"start"_s, node, u"guest-start-fails GUEST PEER"_s, u"clear-faults PEER"_s},
        {u"volume"_s, node, u"original-destroy GUEST"_s},
        {u"rollback"_s, node, u"guest-rollback GUEST"_s},
        {u"local"_s, node, u"guest-add-unreplicated-disk GUEST"_s},
        {u"failback"_s, node, u"ha-prefer GUEST NODE"_s},
        {u"stop"_s, node, shutdowns.join(u"; "), u"power-on PEER; wait 20; power-on NODE"_s,
         Verb{VerbKind::StopBoth, nodeName(node)}}};
    for (PairFault &fault : faults) {
        for (QString *events : {&fault.begins, &fault.ends}) {
            events->replace(u"NODE"_s, nodeName(node).text())
                .replace(u"PEER"_s, nodeName(Lab::World::peerOf(node)).text())
                .replace(u"GUEST"_s, QString::number(haGuestOf(node)));
        }
    }
    return faults;
}

// Why nobody could change the guest's volumes or settings now.
QString whyGuestIsOutOfReach(int id, const Office::State &state, const Lab::World &world)
{
    const Office::GuestConfig &guest = state.shared.guests.at(id);
    const Office::NodeState &local = state.node(guest.node);
    if (!world.node(guest.node).running() || !local.memory.corosync.quorate)
        return u"the guest's node is down or has no quorum"_s;
    if (local.pool.suspended || !local.pool.volumes.contains(guest.volumes().front()))
        return u"the guest's volumes are not available"_s;
    return guest.lock.empty() ? QString() : u"the guest is locked"_s;
}
} // namespace

// The users' snapshots have been replicated, and later runs have followed.
OfficePairs::OfficePairs() : OfficeCluster(1, officeLayoutWith({101, 103, 105}))
{
    play(u"guest-snapshot 101; guest-snapshot 103; wait 1000"_s);
}

std::optional<std::string> OfficePairs::apply(const std::vector<std::string> &event)
{
    m_guestWrites.observe();
    if (event.front() == "guest-rollback")
        m_guestWrites.giveUpWritesOnItsNode(std::stoi(event.back()));
    std::optional<std::string> refusal;
    if (event.front() == "wipe")
        m_replacement.wipe(nodeNumber(NodeName(QString::fromStdString(event.back()))));
    else if (event.front() == "trust")
        m_replacement.trustHostKey(nodeNumber(NodeName(QString::fromStdString(event.back()))));
    else
        refusal = OfficeCluster::apply(event);
    m_guestWrites.observe(LostWrites::Kind::GoneWithDisk);
    return refusal;
}

Lab::Answer OfficePairs::start(int node, const Command &command)
{
    const std::optional<Lab::Answer> answer = m_replacement.start(node, command);
    return answer ? *answer : OfficeCluster::start(node, command);
}

ProbeOutputs OfficePairs::probeOutputs(int node)
{
    if (world().node(node).installed.clustered)
        return OfficeCluster::probeOutputs(node);
    const Lab::Answer missing{1, {}, "/etc/corosync/corosync.conf: No such file or directory\n"};
    return {{"corosync-conf", missing},
            {"corosync-quorum", {1, {}, "Cannot initialize CMAP service\n"}},
            {"pve-members", Office::printed(Office::membersFile(office().host(node)))},
            {"guest-storage", {}},
            {"vmlist", Office::printed(Office::vmlistFile(office().host(node)))},
            {"pve-ha", missing},
            {"qm-list", {}},
            {"running-guests", {}},
            {"zfs-replicas",
             Office::printed("volumes\t" + std::to_string(office().host(node).wall())
                             + "\nlisted\t0\t0\n")}};
}

void OfficePairs::observe()
{
    m_guestWrites.observe();
    for (const auto &[guest, service] : state().shared.manager.services) {
        if (service.state == Office::HaState::Error || service.state == Office::HaState::Stopped)
            m_parked.insert(guest);
    }
}

QList<PairFault> OfficePairs::pairFaults() const
{
    const QString balancer
        = u"on node%1 pvesh set /cluster/options --crs "
          "ha=static,ha-auto-rebalance=1"_s.arg(state().node(1).memory.corosync.quorate ? 1 : 2);
    QList<PairFault> all{{u"lan"_s, 0, u"cut lan"_s, u"heal lan"_s},
                         {u"sync"_s, 0, u"cut sync"_s, u"heal sync"_s},
                         {u"quorum"_s, 0, u"power-cut quorum"_s, u"boot quorum"_s},
                         {u"balancer"_s, 0, balancer}};
    for (const int node : {1, 2})
        all << officeFaultsOfNode(world(), node);
    for (PairFault &fault : all)
        fault.settles = officeSettles;
    for (const int node : {1, 2})
        all << migrationOfGuest(state(), node, troubles().isEmpty());
    std::ranges::stable_sort(all, {}, &PairFault::kind);
    return all;
}

QString OfficePairs::whyImpossible(const PairFault &fault) const
{
    const QString present = u"the fault is already present"_s;
    if (fault.kind == u"quorum")
        return world().quorum.mains ? QString() : present;
    if (fault.kind == u"balancer")
        return state().shared.balancer ? present : QString();
    if (fault.node == 0)
        return world().cut.contains(fault.kind == u"lan" ? "lan" : "drbd") ? present : QString();
    if (fault.begins.isEmpty())
        return fault.verb && fault.kind == u"migrate" ? QString() : u"nothing runs there"_s;
    if (QStringList{u"volume"_s, u"rollback"_s, u"local"_s}.contains(fault.kind))
        return whyGuestIsOutOfReach(haGuestOf(fault.node), state(), world());
    const Lab::Node &node = world().node(fault.node);
    const Office::Pool &pool = state().node(fault.node).pool;
    const bool isPresent = (fault.kind == u"power" && !node.mains)
        || (fault.kind == u"wipe" && !node.installed.clustered)
        || (fault.kind == u"bmc" && !node.bmc.powered)
        || (fault.kind == u"suspend" && pool.suspended)
        || (fault.kind == u"failback" && state().shared.preferredNodes.contains(haGuestOf(node.id)))
        || (fault.kind == u"start"
            && !state().node(Lab::World::peerOf(node.id)).failingStarts.empty());
    return isPresent ? present : QString();
}

int OfficePairs::homeOf(int guest) const
{
    return Office::officeLayout().guests.at(guest).node;
}

QString OfficePairs::migrationTo(int node) const
{
    return u"on node%1 ha-manager migrate vm:%2 node%3"_s.arg(Lab::World::peerOf(node))
        .arg(haGuestOf(node))
        .arg(node);
}

std::string OfficePairs::stateDigest()
{
    std::string digest = OfficeCluster::stateDigest();
    for (const auto &[guest, job] : state().shared.jobs) {
        const Office::GuestConfig &config = state().shared.guests.at(guest);
        digest += std::to_string(config.node) + std::to_string(config.disksGiB.size())
            + (job.disabled ? 'd' : '-') + (state().isReplicated(guest) ? 'r' : '-');
    }
    for (const Office::NodeState &node : state().nodes)
        digest += std::to_string(node.pool.saved ? node.pool.saved->size() : 0)
            + (node.pool.suspended ? 's' : '-');
    for (const Lab::Node &node : world().nodes)
        digest += node.installed.clustered ? 'c' : '-';
    return digest;
}

QList<int> OfficePairs::guestsNamedIn(const QString &text) const
{
    QList<int> guests;
    for (const auto &[id, guest] : state().shared.guests) {
        if (text.contains(QRegularExpression(u"\\b%1\\b(?![.,]\\d|\\s\\w*B)"_s.arg(id))))
            guests << id;
    }
    return guests;
}

bool OfficePairs::hasExclusiveWrites(int node, const QString &subject) const
{
    const QList<int> named = guestsNamedIn(subject);
    return std::ranges::any_of(state().shared.guests, [&](const auto &entry) {
        return (named.isEmpty() || named.contains(entry.first))
            && m_guestWrites.isExclusiveOn(node, entry.second);
    });
}

bool OfficePairs::hasCopyOfEveryGuest() const
{
    return std::ranges::all_of(state().shared.guests, [this](const auto &entry) {
        return m_guestWrites.hasCopyOf(entry.second);
    });
}
} // namespace Faults
