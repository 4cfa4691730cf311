// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/output/parsejsoncorosync.h"

#include <algorithm>

namespace Ctl
{
namespace
{
// As corosync-quorumtool prints it: alive, votes, master wins; NR: not registered.
QString qdeviceFlagsText(const std::optional<Core::QdeviceFlags> &flags)
{
    if (!flags)
        return {};
    if (!flags->registered)
        return QStringLiteral("NR");
    const QStringList words{flags->alive ? QStringLiteral("A") : QStringLiteral("NA"),
                            flags->votes ? QStringLiteral("V") : QStringLiteral("NV"),
                            flags->masterWins ? QStringLiteral("MW") : QStringLiteral("NMW")};
    return words.join(u',');
}

void writeCorosyncNode(JsonWriter &json, const Core::CorosyncNode &node)
{
    json.object({{"id", node.id},
                 {"name", node.name},
                 {"votes", node.votes},
                 {"device", orNull(qdeviceFlagsText(node.qdevice))},
                 {"local", node.local}});
}

void writeQuorumDevice(JsonWriter &json, const Core::CorosyncQdevice &device)
{
    json.object({{"votes", device.votes}, {"counted", device.given > 0}});
}

void writeCorosyncLink(JsonWriter &json, const Core::CorosyncLink &link)
{
    json.object({{"id", link.number},
                 {"connected", link.connected},
                 {"from", orNull(link.from)},
                 {"to", orNull(link.to)},
                 {"mtu", link.mtu}});
}

void writeCorosyncPeer(JsonWriter &json, const Core::CorosyncPeer &peer)
{
    const bool reachable
        = std::any_of(peer.links.begin(), peer.links.end(),
                      [](const Core::CorosyncLink &link) { return link.connected; });
    json.object({{"id", peer.id > 0 ? std::optional(peer.id) : std::nullopt}, // not reported by 2.4
                 {"reachable", peer.links.isEmpty() ? std::nullopt : std::optional(reachable)},
                 {"links", listOf(peer.links, writeCorosyncLink)}});
}
} // namespace

void write(JsonWriter &json, const Core::CorosyncQuorum &quorum)
{
    const std::optional<Core::CorosyncVotes> &votes = quorum.votes;
    json.members({{"provider", orNull(quorum.provider)},
                  {"nodeId", quorum.nodeId},
                  {"quorate", quorum.quorate},
                  {"expectedVotes", votes ? std::optional(votes->expected) : std::nullopt},
                  {"highestExpected", votes ? votes->highest : std::nullopt},
                  {"totalVotes", votes ? std::optional(votes->total) : std::nullopt},
                  {"quorum", votes ? std::optional(votes->quorum) : std::nullopt},
                  {"flags", votes ? votes->flags : QStringList()},
                  {"nodes", listOf(quorum.nodes, writeCorosyncNode)},
                  {"quorumDevice", orNull(quorum.qdevice, writeQuorumDevice)}});
}

void write(JsonWriter &json, const Core::CorosyncLinks &links)
{
    json.members({{"localId", links.nodeId},
                  {"transport", orNull(links.transport)},
                  {"nodes", listOf(links.peers, writeCorosyncPeer)}});
}

void write(JsonWriter &json, const Core::QdeviceTool &answer)
{
    json.members({{"model", answer.model},
                  {"host", orNull(answer.host)},
                  {"algorithm", orNull(answer.algorithm)},
                  {"state", answer.state}});
}

namespace
{
void writePacemakerExitStatus(JsonWriter &json, const Core::PacemakerAnswer &answer)
{
    json.members({{"code", answer.code}, {"message", orNull(answer.message)}});
}

constexpr std::array proofWords{"", "device", "person"};

void writeFenceEvent(JsonWriter &json, const Core::FenceEvent &event)
{
    json.object({{"target", event.target},
                 {"action", orNull(word(event.action))},
                 {"status", orNull(word(event.outcome))},
                 {"proof", orNull(stateKeyword(proofWords, event.proof))},
                 {"origin", orNull(event.origin)},
                 {"delegate",
                  orNull( // Pacemaker's own term
                      event.proof == Core::FenceProof::Person ? QStringLiteral("a human")
                                                              : event.delegate.text())},
                 {"completed", event.completed},
                 {"reason", orNull(event.reason)}});
}

void writePacemakerNode(JsonWriter &json, const Core::PacemakerNode &node)
{
    json.object({{"name", node.name},
                 {"id", node.id},
                 {"online", node.online},
                 {"standby", node.standby},
                 {"maintenance", node.maintenance},
                 {"pending", node.pending},
                 {"unclean", node.unclean},
                 {"remote", node.remote}});
}

void writePacemakerResource(JsonWriter &json, const Core::PacemakerResource &resource)
{
    json.object({{"id", resource.id},
                 {"agent", orNull(resource.agent)},
                 {"within", orNull(resource.within)},
                 {"role", orNull(word(resource.role))},
                 {"targetRole", orNull(word(resource.target))},
                 {"pending", orNull(resource.pending)},
                 {"active", resource.active},
                 {"managed", resource.managed},
                 {"blocked", resource.blocked},
                 {"failed", resource.failed},
                 {"copied", resource.copied},
                 {"nodes", resource.nodes}});
}

void writePacemakerFailure(JsonWriter &json, const Core::PacemakerFailure &failure)
{
    json.object({{"resource", failure.resource},
                 {"operation", orNull(failure.task)},
                 {"node", orNull(failure.node)},
                 {"reason", orNull(failure.reason)}});
}

void writeBan(JsonWriter &json, const Core::PacemakerBan &ban)
{
    json.object({{"id", orNull(ban.id)},
                 {"resource", ban.resource},
                 {"node", orNull(ban.node)},
                 {"weight", ban.weight},
                 {"promotedOnly", ban.promotedOnly}});
}
} // namespace

void write(JsonWriter &json, const Core::PacemakerStatus &status)
{
    writePacemakerExitStatus(json, status.answer);
    json.members({{"version", orNull(status.version)},
                  {"dc", orNull(status.coordinator)},
                  {"quorate", status.quorate},
                  {"stonithEnabled", status.options.fencing},
                  {"maintenance", status.options.maintenance},
                  {"noQuorumPolicy", orNull(status.options.withoutQuorum)},
                  {"nodes", listOf(status.nodes, writePacemakerNode)},
                  {"resources", listOf(status.resources, writePacemakerResource)},
                  {"failures", listOf(status.failures, writePacemakerFailure)},
                  {"events", listOf(status.fencing, writeFenceEvent)},
                  {"bans", listOf(status.bans, writeBan)}});
}

void write(JsonWriter &json, const Core::FenceHistory &history)
{
    writePacemakerExitStatus(json, history.answer);
    json.member("events", listOf(history.events, writeFenceEvent));
}

namespace
{
void writePveMember(JsonWriter &json, const Core::PveMember &member)
{
    json.object({{"name", member.name},
                 {"id", member.id},
                 {"online", member.online},
                 {"address", orNull(member.address)}});
}

void writePveNode(JsonWriter &json, const Core::PveHaNode &node)
{
    json.object({{"name", node.name},
                 {"state", orNull(word(node.state))},
                 {"maintenanceAsked", node.maintenanceRequested}});
}

void writePveService(JsonWriter &json, const Core::PveHaService &service)
{
    json.object({{"id", service.name},
                 {"state", orNull(word(service.state))},
                 {"node", service.node},
                 {"target", orNull(service.target)},
                 {"home", orNull(service.home)},
                 {"running", service.running},
                 {"failedNodes", service.failedNodes}});
}
} // namespace

void write(JsonWriter &json, const Core::PveMembers &members)
{
    json.members({{"self", members.self},
                  {"cluster", orNull(members.cluster)},
                  {"configVersion", members.configVersion},
                  {"quorate", members.quorate},
                  {"nodes", listOf(members.nodes, writePveMember)}});
}

void write(JsonWriter &json, const Core::PveHaStatus &status)
{
    json.members({{"master", orNull(status.coordinator)},
                  {"at", status.at.toString(Qt::ISODate)},
                  {"disarmed", status.disarmed},
                  {"nodes", listOf(status.nodes, writePveNode)},
                  {"services", listOf(status.services, writePveService)}});
}
} // namespace Ctl
