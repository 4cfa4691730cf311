// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/output/parsejsondrbd.h"

#include <array>

namespace Ctl
{
namespace
{
std::optional<QString> word(const Core::DrbdWord &word)
{
    return orNull(QString::fromLatin1(word.view()));
}

std::optional<QString> letterOrNull(const std::optional<char> &letterOrNull)
{
    return letterOrNull ? std::optional(QString(QLatin1Char(*letterOrNull))) : std::nullopt;
}

void writeProgress(JsonWriter &json, const Core::SyncProgress &progress)
{
    json.object({{"kind", progress.kind == Core::SyncKind::Verify ? "verify" : "resync"},
                 {"percent", progress.percent},
                 {"leftKiB", kib(progress.left)},
                 {"totalKiB", kib(progress.total)},
                 {"finishSeconds", progress.finish},
                 {"speedKiBps", kib(progress.speed)},
                 {"averageKiBps", kib(progress.average)},
                 {"wantKiBps", kib(progress.wanted)},
                 {"stalled", progress.stalled}});
}

void writeDevice(JsonWriter &json, const Core::ProcDrbdDevice &device)
{
    const Core::DrbdCounters &counters = device.counters;
    json.object({{"minor", device.minor},
                 {"connection", word(device.connection)},
                 {"localRole", word(device.localRole)},
                 {"peerRole", word(device.peerRole)},
                 {"localDisk", word(device.localDisk)},
                 {"peerDisk", word(device.peerDisk)},
                 {"protocol", letterOrNull(device.protocol)},
                 {"flags", word(device.flags)},
                 {"ns", counters.ns},
                 {"nr", counters.nr},
                 {"dw", counters.dw},
                 {"dr", counters.dr},
                 {"al", counters.al},
                 {"bm", counters.bm},
                 {"lo", counters.lo},
                 {"pe", counters.pe},
                 {"ua", counters.ua},
                 {"ap", counters.ap},
                 {"ep", counters.ep},
                 {"wo", letterOrNull(counters.writeOrder)},
                 {"oosKiB", kib(counters.outOfSync)},
                 {"progress", orNull(device.progress, writeProgress)}});
}
} // namespace

void write(JsonWriter &json, const Core::ProcDrbd &file)
{
    json.members({{"version", orNull(file.version)},
                  {"api", file.api},
                  {"protoMin", file.protoMin},
                  {"protoMax", file.protoMax},
                  {"stub", file.stub},
                  {"devices", listOf(file.devices, writeDevice)}});
}

namespace
{
template <typename State> std::optional<QString> stateNameIfKnown(State state)
{
    return state == State::Unknown ? std::nullopt : std::optional(word(state));
}

void writeDrbd9Volume(JsonWriter &json, const Core::Drbd9Volume &volume)
{
    json.object({{"volume", volume.volume},
                 {"minor", volume.minor},
                 {"disk", stateNameIfKnown(volume.disk)},
                 {"client", volume.client},
                 {"quorum", volume.quorum},
                 {"sizeKiB", kib(volume.size)}});
}

void writeDrbd9PeerVolume(JsonWriter &json, const Core::Drbd9PeerVolume &volume)
{
    json.object({{"volume", volume.volume},
                 {"replication", orNull(word(volume.replication))},
                 {"disk", stateNameIfKnown(volume.disk)},
                 {"client", volume.client},
                 {"outOfSyncKiB", kib(volume.outOfSync)},
                 {"donePercent", volume.percentDone},
                 {"finishSeconds", volume.finish}});
}

void writeDrbd9Peer(JsonWriter &json, const Core::Drbd9Peer &peer)
{
    json.object({{"id", peer.id},
                 {"name", peer.name},
                 {"connection", orNull(word(peer.connection))},
                 {"role", stateNameIfKnown(peer.role)},
                 {"volumes", listOf(peer.volumes, writeDrbd9PeerVolume)}});
}
} // namespace

void write(JsonWriter &json, const Core::Drbd9Status &status)
{
    json.key("resources");
    json.array(status, [](JsonWriter &to, const Core::Drbd9Resource &resource) {
        to.object({{"name", resource.name},
                   {"role", stateNameIfKnown(resource.role)},
                   {"suspended", resource.suspended},
                   {"suspendedByQuorum", resource.suspendedByQuorum},
                   {"volumes", listOf(resource.volumes, writeDrbd9Volume)},
                   {"peers", listOf(resource.peers, writeDrbd9Peer)}});
    });
}

namespace
{
constexpr std::array logKinds{
    "splitBrain",    "splitBrainSolved", "unrelatedData",  "secretMismatch", "handshakeSelf",
    "handshakePeer", "disconnecting",    "connectionLost", "connected",      "resyncDone",
    "verifyDone",    "verifyFound",      "verifyBegan",    "outOfSync",      "verifyAborted",
    "diskInDoubt",   "forced",
};
static_assert(logKinds.size() == size_t(Core::DrbdLogKind::Forced) + 1);

void writeHost(JsonWriter &json, const Core::DrbdHost &host)
{
    json.object({{"node", host.node},
                 {"volume", host.volume},
                 {"device", orNull(host.device)},
                 {"minor", host.minor < 0 ? std::nullopt : std::optional(host.minor)},
                 {"disk", orNull(host.disk)},
                 {"metaDisk", orNull(host.metaDisk)},
                 {"address", orNull(host.address)}});
}

void writeResource(JsonWriter &json, const Core::DrbdResourceConfig &resource)
{
    json.object({{"name", resource.name},
                 {"sharedSecret", resource.sharedSecret},
                 {"hosts", listOf(resource.hosts, writeHost)},
                 {"settings", listOfEntries(resource.settings, [](JsonWriter &to, auto setting) {
                      to.object({{"option", setting.key()},
                                 {"value", setting->value},
                                 {"file", setting->file},
                                 {"line", setting->line}});
                  })}});
}
} // namespace

void write(JsonWriter &json, const Core::DrbdConfig &config)
{
    json.members({{"files", config.files},
                  {"missing", config.missing},
                  {"resources", listOf(config.resources, writeResource)}});
}

void write(JsonWriter &json, const Core::DrbdGenerations &generations)
{
    json.key("generations");
    json.array(generations.list, [](JsonWriter &to, const Core::DrbdGeneration &generation) {
        to.object({{"resource", generation.resource},
                   {"volume", generation.volume},
                   {"uuids", listOf(generation.uuids, [](JsonWriter &to, quint64 uuid) {
                        to.value(
                            QStringLiteral("%1").arg(uuid, 16, 16, QLatin1Char('0')).toUpper());
                    })}});
    });
}

void write(JsonWriter &json, const Core::DrbdLog &log)
{
    json.key("entries");
    json.array(log.entries, [](JsonWriter &to, const Core::DrbdLogEntry &entry) {
        to.beginObject();
        to.members({{"kind", logKinds[size_t(entry.kind)]},
                    {"at", orNull(entry.at.toString(Qt::ISODate))},
                    {"resource", orNull(entry.resource)},
                    {"minor", entry.minor < 0 ? std::nullopt : std::optional(entry.minor)},
                    {"bits", entry.bits}});
        if (entry.sector)
            to.member("sector", entry.sector);
        if (entry.sectors)
            to.member("sectors", entry.sectors);
        to.members({{"text", entry.text}, {"line", entry.line}});
        to.endObject();
    });
}
} // namespace Ctl
