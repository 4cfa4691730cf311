// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "statusreport.h"

#include "office/corosync.h"
#include "render/text.h"

namespace Lab
{

namespace
{

const char *guestStateWord(const Guest &guest)
{
    const int host = hostOf(guest);
    return word(host ? guest.on.at(host).state : GuestState::Stopped);
}

std::string joined(const std::vector<std::string> &items)
{
    std::string text;
    for (const std::string &item : items)
        text += (text.empty() ? "" : ",") + item;
    return "[" + text + "]";
}

const char *jsonBoolText(bool value)
{
    return value ? "true" : "false";
}

std::string cmanJson(const Node &node)
{
    std::vector<std::string> members;
    for (int member : node.view.members)
        members.push_back(std::to_string(member));
    std::vector<std::string> victims;
    for (int victim : node.fence.victims)
        victims.push_back(std::to_string(victim));
    return stringPrintf(
        R"("cman":%s,"quorate":%s,"votes":%d,"members":%s,"quorumDisk":%s,"victims":%s)",
        jsonBoolText(node.cman), jsonBoolText(node.view.quorate), node.view.totalVotes,
        joined(members).c_str(), jsonBoolText(node.view.qdiskMember && node.view.qdiskVotes > 0),
        joined(victims).c_str());
}

std::string officeNodeJson(const Office::State &state, const Node &node)
{
    const Office::Corosync &corosync = state.node(node.id).memory.corosync;
    return stringPrintf(
        R"("quorate":%s,"votes":%d,"members":[%s],"maintenance":%s,"upToDate":%s)",
        jsonBoolText(corosync.quorate), Office::totalVotes(corosync),
        corosync.seesPeer ? "1,2" : std::to_string(node.id).c_str(),
        jsonBoolText(state.shared.manager.nodes.at(node.id) == Office::HaNodeState::Maintenance),
        jsonBoolText(node.kernel == Office::newKernel && node.running()));
}

std::string machineJson(const Site &site, const Node &node, const std::string &software)
{
    const MachineSite &place = site.machines().at(node.name);
    return stringPrintf(
        R"({"name":"%s","kind":"node","stage":"%s","hung":%s,"mains":%s,"address":"%s",)"
        R"("port":%d,%s,"bmc":{"address":"%s","port":%d,"powered":%s}})",
        node.name.c_str(), word(node.stage), jsonBoolText(node.hung), jsonBoolText(node.mains),
        place.published.address.c_str(), place.published.port, software.c_str(),
        node.bmc.address.c_str(), node.bmc.port, jsonBoolText(node.bmc.powered));
}

std::string quorumJson(const Site &site, const QuorumServer &server)
{
    const MachineSite &place = site.machines().at(server.name);
    return stringPrintf("{\"name\":\"%s\",\"kind\":\"quorumServer\",\"stage\":\"%s\",\"hung\":%s,"
                        "\"mains\":%s,\"address\":\"%s\",\"port\":%d,\"tgtd\":%s}",
                        server.name.c_str(), word(server.stage), jsonBoolText(server.hung),
                        jsonBoolText(server.mains), place.published.address.c_str(),
                        place.published.port, jsonBoolText(server.tgtd));
}

// Two copies of a volume with the same mark hold the same bytes.
std::string volumesJson(const DrbdSide &side)
{
    std::vector<std::string> volumes;
    for (const LogicalVolume &volume : side.group.volumes)
        volumes.push_back(stringPrintf("{\"name\":\"%s\",\"mark\":\"%016llx\"}",
                                       volume.name.c_str(),
                                       static_cast<unsigned long long>(volume.mark)));
    return joined(volumes);
}

std::string drbdJson(const Resource &resource, const Node &node)
{
    const DrbdSide &side = resource.side(node.id);
    return stringPrintf(
        "{\"resource\":\"%s\",\"node\":\"%s\",\"connection\":\"%s\",\"role\":\"%s\","
        "\"disk\":\"%s\",\"outOfSyncKiB\":%llu,\"volumes\":%s}",
        resource.name.c_str(), node.name.c_str(), word(side.connection), word(side.role),
        word(side.disk), static_cast<unsigned long long>(side.outOfSyncKiB),
        volumesJson(side).c_str());
}

std::string guestJson(const Site &site, const Guest &guest, const World &world)
{
    const auto known = site.guests().find(guest.vmid); // only 100 to 103 have an address
    const Endpoint there = known == site.guests().end() ? Endpoint() : known->second.published;
    return stringPrintf(
        "{\"vmid\":%d,\"state\":\"%s\",\"node\":\"%s\",\"address\":\"%s\",\"port\":%d}", guest.vmid,
        guestStateWord(guest), world.nameOf(hostOf(guest)).c_str(), there.address.c_str(),
        there.port);
}

std::string serviceJson(const Service &service, const World &world)
{
    return stringPrintf("{\"name\":\"%s\",\"state\":\"%s\",\"owner\":\"%s\"}",
                        service.name().c_str(), word(service.state),
                        world.nameOf(service.owner).c_str());
}

void addOfficeGuests(const Office::State &state, const World &world,
                     std::vector<std::string> &guests, std::vector<std::string> &services)
{
    for (const auto &[id, guest] : state.shared.guests)
        guests.push_back(stringPrintf(R"({"vmid":%d,"state":"%s","node":"%s","replicated":%s})", id,
                                      state.hostOf(id) != 0 ? "running" : "stopped",
                                      world.nameOf(state.hostOf(id)).c_str(),
                                      jsonBoolText(state.isReplicated(id))));
    for (const auto &[id, service] : state.shared.manager.services)
        services.push_back(stringPrintf(R"({"name":"%s","state":"%s","owner":"%s"})",
                                        state.shared.guests.at(id).sid().c_str(),
                                        word(service.state), world.nameOf(service.node).c_str()));
}

std::string officeGuestsText(const Office::State &state, const World &world)
{
    std::string text;
    for (const auto &[id, guest] : state.shared.guests)
        text += stringPrintf("%-7d %s %s\n", id, state.hostOf(id) != 0 ? "running" : "stopped",
                             world.nameOf(state.hostOf(id)).c_str());
    for (const auto &[id, service] : state.shared.manager.services)
        text += stringPrintf("%s %s %s\n", state.shared.guests.at(id).sid().c_str(),
                             word(service.state), world.nameOf(service.node).c_str());
    return text;
}

std::string shownLink(const std::string &link, const Site &site)
{
    return site.isOffice() && link == "drbd" ? "sync" : link;
}

std::string json(Simulation &simulation, const Office::Cluster *office, const Site &site)
{
    const World &world = simulation.world();
    std::vector<std::string> machines;
    std::vector<std::string> drbd;
    for (const Node &node : world.nodes) {
        machines.push_back(machineJson(
            site, node, office ? officeNodeJson(office->state(), node) : cmanJson(node)));
        for (const Resource &resource : world.resources)
            drbd.push_back(drbdJson(resource, node));
    }
    machines.push_back(quorumJson(site, world.quorum));
    std::vector<std::string> cut;
    for (const std::string &link : world.cut)
        cut.push_back(jsonText(shownLink(link, site)));
    std::vector<std::string> guests;
    for (const Guest &guest : world.guests)
        guests.push_back(guestJson(site, guest, world));
    std::vector<std::string> services;
    for (const Service &service : world.services)
        services.push_back(serviceJson(service, world));
    if (office)
        addOfficeGuests(office->state(), world, guests, services);
    std::vector<std::string> log;
    for (const std::string &line : world.log)
        log.push_back(jsonText(line));
    return "{\"formatVersion\":1,\"dir\":" + jsonText(site.folder())
        + ",\"profile\":" + jsonText(site.folder() + "/profile.json") + ",\"cluster\":"
        + jsonText(office ? "office" : "article") + ",\"network\":" + jsonText(site.network())
        + stringPrintf(",\"speed\":%d,\"milliseconds\":%lld", world.speed,
                       static_cast<long long>(simulation.queue().now().count()))
        + ",\"machines\":" + joined(machines) + ",\"cut\":" + joined(cut)
        + ",\"replication\":" + joined(drbd) + ",\"guests\":" + joined(guests)
        + ",\"services\":" + joined(services) + ",\"log\":" + joined(log) + "}\n";
}

std::string statusAsText(Simulation &simulation, const Office::Cluster *office, const Site &site)
{
    const World &world = simulation.world();
    std::string text = "laboratory " + site.folder() + " on " + site.network() + ".0/24"
        + stringPrintf(", speed %d, %lld s\n", world.speed,
                       static_cast<long long>(simulation.queue().now().count() / 1000));
    for (const Node &node : world.nodes) {
        const Office::Corosync *corosync
            = office ? &office->state().node(node.id).memory.corosync : nullptr;
        const bool quorate = corosync ? corosync->quorate : node.view.quorate;
        text += stringPrintf("%-7s %-8s%s %s votes %d%s\n", node.name.c_str(), word(node.stage),
                             node.hung ? " hung" : "", quorate ? "quorate" : "inquorate",
                             corosync ? Office::totalVotes(*corosync) : node.view.totalVotes,
                             node.bmc.powered ? "" : ", BMC dead");
        for (const Resource &resource : world.resources) {
            const DrbdSide &side = resource.side(node.id);
            text += stringPrintf("        %s %s %s %s\n", resource.name.c_str(),
                                 word(side.connection), word(side.role), word(side.disk));
        }
    }
    text += stringPrintf("%-7s %s\n", world.quorum.name.c_str(), word(world.quorum.stage));
    if (office)
        text += officeGuestsText(office->state(), world);
    for (const Guest &guest : world.guests)
        text += stringPrintf("%-7d %s %s\n", guest.vmid, guestStateWord(guest),
                             world.nameOf(hostOf(guest)).c_str());
    for (const Service &service : world.services)
        text += stringPrintf("%s %s %s%s\n", service.name().c_str(), word(service.state),
                             world.nameOf(service.owner).c_str(), service.frozen ? " frozen" : "");
    for (const std::string &link : world.cut)
        text += "cut     " + shownLink(link, site) + "\n";
    return text;
}

} // namespace

std::string statusReport(Simulation &simulation, const Office::Cluster *office, const Site &site,
                         bool asJson)
{
    return asJson ? json(simulation, office, site) : statusAsText(simulation, office, site);
}

} // namespace Lab
