// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/output/parsejsoncman.h"

namespace Ctl
{
namespace
{
template <typename T> std::optional<T> valueIfKnown(T unknown, T value)
{
    return value == unknown ? std::nullopt : std::optional<T>(value);
}

void writeClustatNode(JsonWriter &json, const Core::ClustatNode &node)
{
    json.object({{"name", node.name},
                 {"id", valueIfKnown(-1, node.id)}, // RHCS 4 prints none
                 {"online", node.online},
                 {"local", node.local},
                 {"estranged", node.estranged},
                 {"rgmanager", node.haManager},
                 {"quorumDisk", node.quorumDisk}});
}

void writeService(JsonWriter &json, const Core::HaService &service)
{
    QStringList flags;
    if (service.frozen)
        flags << QStringLiteral("frozen");
    if (service.partial)
        flags << QStringLiteral("partial");
    json.object({{"name", service.name},
                 {"state",
                  orNull(service.state == Core::ServiceState::Unknown ? QString()
                                                                      : Core::word(service.state))},
                 {"owner", service.owner},
                 {"lastOwner", service.lastOwner},
                 {"flags", flags}});
}

// cman_tool's status letters. The letter decides whether a joining or leaving node is a member.
constexpr std::array memberLetters{"", "J", "M", "L", "X", "X", "d"};
} // namespace

void write(JsonWriter &json, const Core::HaStatus &status)
{
    // rgmanagerAnswers: an empty list from an unresponsive rgmanager is not "no services".
    json.members({{"cluster", orNull(status.cluster)},
                  {"quorate", status.quorate},
                  {"nodes", listOf(status.nodes, writeClustatNode)},
                  {"rgmanagerAnswers", status.managerResponds},
                  {"services", listOf(status.services, writeService)}});
}

void write(JsonWriter &json, const Core::QuorumState &state)
{
    json.members(
        {{"clusterName", orNull(state.clusterName)},
         {"configVersion", state.configVersion},
         {"membership",
          orNull(state.membership == Core::MemberState::Unknown ? QString()
                                                                : Core::word(state.membership))},
         {"nodes", state.memberCount},
         {"expectedVotes", state.expectedVotes},
         {"quorumDeviceVotes", state.quorumDeviceVotes},
         {"totalVotes", state.totalVotes},
         {"nodeVotes", state.nodeVotes},
         {"quorum", state.quorum},
         {"blocked", !state.quorate},
         {"flags", state.flags},
         {"nodeName", orNull(state.nodeName)},
         {"nodeId", valueIfKnown(0, state.nodeId)}});
}

void write(JsonWriter &json, const Core::Members &members)
{
    json.key("nodes");
    json.array(members, [](JsonWriter &to, const Core::Member &member) {
        to.object({{"id", member.id},
                   {"status", orNull(stateKeyword(memberLetters, member.state))},
                   {"incarnation",
                    member.incarnation < 0 ? std::nullopt : std::optional(member.incarnation)},
                   {"joined", orNull(member.joined)},
                   {"name", member.name}});
    });
}

namespace
{
void writeQuorumDisk(JsonWriter &json, const Core::QuorumDisk &disk)
{
    json.object({{"label", orNull(disk.label)},
                 {"device", orNull(disk.device)},
                 {"interval", disk.interval},
                 {"tko", disk.tko},
                 {"votes", disk.votes},
                 {"allowKill", disk.allowKill},
                 {"masterWins", disk.masterWins},
                 {"heuristics", disk.heuristics}});
}

void writeMethod(JsonWriter &json, const Core::FenceMethod &method)
{
    json.object(
        {{"name", orNull(method.name)},
         {"devices", listOf(method.devices, [](JsonWriter &to, const Core::FenceDeviceUse &use) {
              to.value(orNull(use.name));
          })}});
}

void writeNode(JsonWriter &json, const Core::ConfiguredNode &node, const JsonWriter::Member &more)
{
    json.object({{"name", orNull(node.name)},
                 {"id", node.id > 0 ? std::optional(node.id) : std::nullopt}, // 0: not reported
                 {"votes", node.votes},
                 more});
}

void writeAddressedNode(JsonWriter &json, const Core::ConfiguredNode &node)
{
    writeNode(json, node, {"addresses", QStringList(node.address) + node.otherAddresses});
}

void writeFencedNode(JsonWriter &json, const Core::ConfiguredNode &node)
{
    writeNode(json, node, {"methods", listOf(node.methods, writeMethod)});
}

// Never writes the password; the parser does not keep it either.
void writeFenceDevice(JsonWriter &json, const Core::FenceDevice &device)
{
    json.object({{"name", orNull(device.name)},
                 {"agent", orNull(device.agent)},
                 {"address", orNull(device.address)}});
}

void writeHaGuest(JsonWriter &json, const Core::HaGuest &guest)
{
    json.object({{"vmid", guest.vmid}, {"autostart", guest.autostart}});
}

void writeQuorumServer(JsonWriter &json, const Core::QuorumServer &server)
{
    json.object({{"model", "net"}, // the only model that has a host
                 {"host", server.host},
                 {"algorithm", orNull(server.algorithm)},
                 {"votes", server.votes}});
}
} // namespace

void write(JsonWriter &json, const CorosyncConf &file)
{
    const Core::ClusterConfig &config = file.config;
    json.members({{"name", orNull(config.name)},
                  {"configVersion", config.version},
                  {"twoNode", config.twoNode},
                  {"waitForAll", config.waitForAll},
                  {"expectedVotes", config.expectedVotes},
                  {"tokenMs", config.totemToken},
                  {"nodes", listOf(config.nodes, writeAddressedNode)},
                  {"quorumDevice", orNull(config.quorumServer, writeQuorumServer)}});
}

void write(JsonWriter &json, const Core::ClusterConfig &config)
{
    json.members({{"name", orNull(config.name)},
                  {"configVersion", config.version},
                  {"twoNode", config.twoNode},
                  {"expectedVotes", config.expectedVotes},
                  {"totemTokenMs", config.totemToken},
                  {"quorumd", orNull(config.quorumDisk, writeQuorumDisk)},
                  {"nodes", listOf(config.nodes, writeFencedNode)},
                  {"fenceDevices", listOf(config.fenceDevices, writeFenceDevice)},
                  {"haVms", listOf(config.haGuests, writeHaGuest)}});
}
} // namespace Ctl
