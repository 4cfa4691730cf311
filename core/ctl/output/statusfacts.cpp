// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/output/statusfacts.h"

#include "core/ctl/output/parsejsoncman.h"
#include "core/ctl/output/parsejsoncorosync.h"
#include "core/ctl/output/parsejsondrbd.h"
#include "core/ctl/output/parsejsonmachine.h"

namespace Ctl
{
namespace
{
using namespace Core;

void writeSync(JsonWriter &json, const SyncProgress &sync)
{
    json.object({{"kind", sync.kind == SyncKind::Resync ? "resync" : "verify"},
                 {"percent", sync.percent},
                 {"leftBytes", sync.left},
                 {"totalBytes", sync.total},
                 {"stalled", sync.stalled}});
}

void writeDrbdResourceStatus(JsonWriter &json, const DrbdResource &resource)
{
    const DrbdPeer peer = resource.peers.value(0);
    json.object({{"resource", orNull(resource.name)},
                 {"minor", resource.minor},
                 {"connection", word(peer.connection)},
                 {"localRole", word(resource.role)},
                 {"peerRole", word(peer.role)},
                 {"localDisk", word(resource.disk)},
                 {"peerDisk", word(peer.disk)},
                 {"progress", orNull(peer.sync, writeSync)},
                 {"oosKiB", kib(resource.counters.outOfSync)}});
}

void writeDrbd(JsonWriter &json, const DrbdStatus &status)
{
    json.object({{"version", orNull(status.version)},
                 {"stub", status.stub},
                 {"devices", listOf(status.resources, writeDrbdResourceStatus)}});
}

// Keeps the fractional part.
std::optional<double> milliseconds(const std::optional<std::chrono::microseconds> &time)
{
    return time ? std::optional(double(time->count()) / 1000) : std::nullopt;
}

void writeLinkStats(JsonWriter &json, const LinkStats &link)
{
    json.object({{"nodeId", link.peer},
                 {"link", link.number},
                 {"connected", link.connected},
                 {"timesLost", link.lost},
                 {"latencyMs", milliseconds(link.latency)}});
}

constexpr std::array contactWords{"never-tried", "connecting",   "connected", "silent",
                                  "lost",        "needs-answer", "refused"};

void writeContact(JsonWriter &json, const Contact &contact)
{
    json.object({{"value", stateKeyword(contactWords, contact.state)},
                 {"observer", observerJsonName(Workstation())},
                 {"at", contact.since},
                 {"error", orNull(contact.error, writeError)}});
}

void writePower(JsonWriter &json, const BmcState &state)
{
    json.value(stateKeyword(powerWords, state.power));
}
} // namespace

void writeMachine(JsonWriter &json, const Machine &machine, const SnapshotStore &store)
{
    const PathState path = store.path(machine.name);
    json.beginObject();
    json.members({{"name", machine.name},
                  {"kind", machine.kind == MachineKind::Node ? "node" : "quorumServer"},
                  {"address", orNull(machine.address)},
                  {"verdict", stateKeyword(verdictWords, stateOf(machine, *store.current()))},
                  {"contact", [&](JsonWriter &to) { writeContact(to, machine.contact); }},
                  {"roundTripMs", milliseconds(path.roundTrip)},
                  {"clockOffsetMs", path.clockOffset},
                  {"providers", machine.providers},
                  {"power", listOfEntries(machine.bmc, [&](JsonWriter &to, auto view) {
                       writeFact(to, view.key(), *view, store, writePower);
                   })}});
    // Writes the result of one probe as a JSON member.
    const auto fact = [&](const char *key, const auto &observed, const auto &how) {
        json.key(key);
        writeFact(json, Observer(machine.name), observed, store, how);
    };
    // Writes the same keys as `binomectl parse` does for the tool's output.
    const auto asParsed = [](JsonWriter &to, const auto &value) {
        to.beginObject();
        write(to, value);
        to.endObject();
    };
    fact("quorum", machine.quorum, asParsed);
    fact("members", machine.members, asParsed);
    fact("ha", machine.ha, asParsed);
    fact("fenceDomain", machine.fenceDomain, asParsed);
    fact("configFile", machine.configFile, [](JsonWriter &to, const ConfigFile &file) {
        to.value(QString::fromLatin1(file.sha256));
    });
    fact("configuration", machine.configuration, asParsed);
    fact("drbd", machine.drbd, writeDrbd);
    fact("vms", machine.vms, asParsed);
    fact("placements", machine.placements, asParsed);
    fact("bootGuests", machine.bootGuests, asParsed);
    fact("running", machine.running, asParsed);
    fact("interfaces", machine.interfaces, asParsed);
    fact("uptime", machine.uptime, asParsed);
    fact("volumeGroups", machine.volumeGroups, asParsed);
    fact("physicalVolumes", machine.physicalVolumes, asParsed);
    fact("iscsiSessions", machine.iscsiSessions, asParsed);
    fact("iscsiTargets", machine.iscsiTargets, asParsed);
    fact("linkStats", machine.corosyncLinkStats,
         [](JsonWriter &to, const CorosyncLinkStats &observed) {
             to.array(observed.links, writeLinkStats);
         });
    json.endObject();
}
} // namespace Ctl
