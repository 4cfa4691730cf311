// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/prediction/votes.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/quorumnode.h"
#include "core/model/prediction/loadedconfig.h"

#include <algorithm>

namespace Core
{
namespace
{
int configuredNodeVotes(const ClusterConfig &config, const NodeName &node)
{
    const ConfiguredNode *configured = firstWith(config.nodes, &ConfiguredNode::name, node);
    return configured ? configured->votes : 1;
}

int configuredDiskVotes(const ClusterConfig &config)
{
    return config.quorumDisk ? config.quorumDisk->votes.value_or(int(config.nodes.size()) - 1) : 0;
}

// With master_wins only the master gets the disk's votes; other nodes that reach the disk report 0
// (register_device in the disk daemon's main.c). The survivor takes them over at once if the master
// leaves cleanly, and before the token timeout if it dies.
int inheritableDiskVotes(const Machine &survivor)
{
    const bool waits = survivor.quorum.value->quorumDeviceVotes == 0;
    return waits && survivor.configuration.value
        ? configuredDiskVotes(*survivor.configuration.value)
        : 0;
}

// With auto_tie_breaker, half of the votes are enough for the partition that has the lowest node id
// (are_we_quorate in votequorum.c). Returns nullopt if the file names another tie breaker.
std::optional<VotesLeft> votesWithTieBreaker(int left, const Machine &machine)
{
    const QuorumState &quorum = *machine.quorum.value;
    if (!quorum.flags.contains(u"AutoTieBreaker") || !quorum.quorate || left >= quorum.quorum
        || left != quorum.expectedVotes / 2)
        return VotesLeft{left, quorum.quorum};
    if (left == quorum.totalVotes) // the tie is already won
        return VotesLeft{left, left};
    if (!machine.corosync.known() || !machine.configuration.value
        || firstWith(machine.configuration.value->unchecked, &UncheckedSetting::key,
                     QStringLiteral("auto_tie_breaker_node")))
        return std::nullopt;
    const CorosyncQuorum &corosync = *machine.corosync.value;
    const bool isLowest
        = std::ranges::all_of(corosync.nodes, [&corosync](const CorosyncNode &node) {
              return node.id >= corosync.nodeId;
          });
    return VotesLeft{left, isLowest ? left : quorum.quorum};
}
} // namespace

bool hasQuorumReport(const Machine &machine)
{
    return machine.kind == MachineKind::Node && machine.quorum.known();
}

int votesOf(const NodeName &node, const Machine &observer, const ClusterSnapshot &snapshot)
{
    const Machine &machine = machineOf(snapshot, node);
    if (hasQuorumReport(machine) && machine.quorum.value->nodeVotes)
        return *machine.quorum.value->nodeVotes;
    return observer.configuration.value ? configuredNodeVotes(*observer.configuration.value, node)
                                        : 1;
}

NodeName unreachableQuorumServer(const ClusterSnapshot &snapshot)
{
    const bool isLoginOptional = (snapshot.configuration && snapshot.configuration->quorumServer)
        || quorumNodeOf(snapshot);
    for (const Machine &machine : snapshot.machines) {
        if (isLoginOptional && machine.contact.state == ContactState::Lost
            && machine.providers.isEmpty())
            continue;
        const bool silent = machine.contact.state == ContactState::Silent
            || machine.contact.state == ContactState::Lost;
        if (machine.kind == MachineKind::QuorumServer && silent)
            return machine.name;
    }
    return {};
}

std::optional<VotesLeft> votesLeft(const NodeName &observer, const LostVotes &gone,
                                   const ClusterSnapshot &snapshot)
{
    const Machine &machine = machineOf(snapshot, observer);
    if (!hasQuorumReport(machine))
        return std::nullopt;
    const QuorumState &quorum = *machine.quorum.value;
    int left = quorum.totalVotes;
    if (gone.quorumDisk)
        left -= quorumServerVotesOf(machine, snapshot).value_or(0);
    if (gone.node.isEmpty())
        return votesWithTieBreaker(left, machine);
    const Member *member = machine.members.known()
        ? firstWith(*machine.members.value, &Member::name, gone.node)
        : nullptr;
    if (!member)
        return std::nullopt;
    if (!gone.quorumDisk)
        left += inheritableDiskVotes(machine);
    if (member->state == MemberState::Member)
        left -= votesOf(gone.node, machine, snapshot);
    return votesWithTieBreaker(left, machine);
}

// One node without master_wins is enough, because its peer may be the master.
bool bothKeepQuorumDisk(const ClusterSnapshot &snapshot)
{
    return std::ranges::any_of(nodesOf(snapshot), [&snapshot](const NodeName &node) {
        const std::optional<ClusterConfig> loaded = loadedConfigOf(node, snapshot);
        return loaded && loaded->quorumDisk && !hasMasterWins(*loaded->quorumDisk);
    });
}

std::optional<QuorumState> quorumWithConfiguration(const ClusterConfig &next, const Machine &node)
{
    if (!hasQuorumReport(node))
        return std::nullopt;
    QuorumState then = *node.quorum.value;
    const int currentDiskVotes = then.quorumDeviceVotes.value_or(0);
    then.totalVotes -= currentDiskVotes;
    if (node.members.known()) {
        then.totalVotes = 0;
        for (const Member &member : *node.members.value)
            then.totalVotes += member.id != 0 && member.state == MemberState::Member
                ? configuredNodeVotes(next, member.name)
                : 0;
    }
    if (currentDiskVotes > 0) { // its daemon also rereads its votes
        then.quorumDeviceVotes
            = next.quorumServer ? next.quorumServer->votes : configuredDiskVotes(next);
        then.totalVotes += *then.quorumDeviceVotes;
    }
    if (then.nodeVotes)
        then.nodeVotes = configuredNodeVotes(next, node.name);
    if (next.expectedVotes.value_or(0) > 0) // otherwise the expected votes are unchanged
        then.expectedVotes = *next.expectedVotes;
    const bool two = next.twoNode && then.memberCount <= 2;
    then.quorum = two ? 1 : std::max((then.expectedVotes + 2) / 2, (then.totalVotes + 2) / 2);
    then.quorate = then.totalVotes >= then.quorum;
    return then;
}
} // namespace Core
