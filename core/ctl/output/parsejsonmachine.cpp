// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/output/parsejsonmachine.h"

#include <cmath>

namespace Ctl
{
namespace
{
void writeStorage(JsonWriter &json, const Core::Storage &storage)
{
    json.object({{"id", storage.id},
                 {"type", storage.type},
                 {"group", orNull(storage.volumeGroup)},
                 {"shared", storage.shared}});
}

void writeSettings(JsonWriter &json, int vmid, const Core::GuestSettings &guest)
{
    json.object({{"vmid", vmid},
                 {"memoryBytes", guest.memory},
                 {"cpu", orNull(guest.cpu)},
                 {"lock", orNull(guest.lock)},
                 {"devices", guest.devices},
                 {"bridges", guest.bridges}});
}

void writeDisk(JsonWriter &json, const Core::GuestDisk &disk)
{
    json.object({{"vmid", disk.guest},
                 {"slot", disk.slot},
                 {"storage", orNull(disk.storage)},
                 {"volume", disk.volume}});
}
} // namespace

void write(JsonWriter &json, const Core::FenceDomain &domain)
{
    json.members(
        {{"memberCount", domain.memberCount},
         {"victimCount", domain.victimCount},
         {"victimNow", domain.victimNow},
         {"masterId", domain.masterId},
         {"waitState",
          orNull(domain.wait == Core::FenceWait::Unknown ? QString() : Core::word(domain.wait))},
         {"members", domain.members}});
}

void write(JsonWriter &json, const Core::NetInterfaces &interfaces)
{
    json.key("interfaces");
    json.array(interfaces, [](JsonWriter &to, const Core::NetInterface &interface) {
        to.object({{"name", interface.name},
                   {"carrier", interface.carrier},
                   {"addresses", interface.addresses},
                   {"speedMbit", interface.speedMbit},
                   {"rxBytes", interface.rxBytes},
                   {"txBytes", interface.txBytes},
                   {"bondMode", orNull(interface.bondMode)},
                   {"bridges", interface.bridges}});
    });
}

void write(JsonWriter &json, const Core::Uptime &uptime)
{
    json.member("upSeconds", uptime.up);
}

void write(JsonWriter &json, const Core::DrbdNames &names)
{
    json.key("volumes");
    json.array(names, [](JsonWriter &to, const Core::DrbdName &name) {
        to.object({{"name", name.name}, {"minor", name.minor}, {"address", orNull(name.address)}});
    });
}

void write(JsonWriter &json, const Core::VolumeGroups &groups)
{
    json.key("groups");
    json.array(groups, [](JsonWriter &to, const Core::VolumeGroup &group) {
        to.object({{"name", group.name},
                   {"sizeBytes", group.size},
                   {"freeBytes", group.free},
                   {"attributes", group.attributes},
                   {"seqno", group.seqno}});
    });
}

void write(JsonWriter &json, const Core::PhysicalVolumes &volumes)
{
    json.key("volumes");
    json.array(volumes, [](JsonWriter &to, const Core::PhysicalVolume &volume) {
        to.object({{"device", volume.device},
                   {"group", orNull(volume.group)},
                   {"sizeBytes", volume.size},
                   {"freeBytes", volume.free},
                   {"attributes", volume.attributes}});
    });
}

void write(JsonWriter &json, const Core::LogicalVolumes &volumes)
{
    json.key("volumes");
    json.array(volumes, [](JsonWriter &to, const Core::LogicalVolume &volume) {
        to.object({{"name", volume.name},
                   {"group", volume.group},
                   {"sizeBytes", volume.size},
                   {"attributes", volume.attributes}});
    });
}

void write(JsonWriter &json, const Core::GuestStorage &storage)
{
    json.members({{"storages", listOf(storage.storages, writeStorage)},
                  {"disks", listOf(storage.disks, writeDisk)},
                  {"settings", listOfEntries(storage.settings, [](JsonWriter &to, auto it) {
                       writeSettings(to, it.key(), *it);
                   })}});
}

void write(JsonWriter &json, const Core::Capacity &capacity)
{
    json.members({{"freeBytes", capacity.freeMemory}, {"processor", orNull(capacity.processor)}});
}

void write(JsonWriter &json, const Core::IscsiSessions &sessions)
{
    json.key("sessions");
    json.array(sessions, [](JsonWriter &to, const Core::IscsiSession &session) {
        to.object({{"transport", session.transport},
                   {"id", session.id},
                   {"portal", session.portal},
                   {"group", session.group},
                   {"target", session.target}});
    });
}

void write(JsonWriter &json, const Core::IscsiTargets &targets)
{
    json.key("targets");
    json.array(targets, [](JsonWriter &to, const Core::IscsiTarget &target) {
        to.object({{"id", target.id},
                   {"name", target.name},
                   {"state", orNull(target.state)},
                   {"backingStores", target.backingStores},
                   {"initiators", target.initiators},
                   {"acl", target.acl}});
    });
}

namespace
{
// qm prints two decimals of a GiB.
std::optional<double> gib(const std::optional<Core::Bytes> &bytes)
{
    if (!bytes)
        return std::nullopt;
    return std::round(double(bytes->value) / (1024.0 * 1024 * 1024) * 100) / 100;
}

constexpr std::array migrationWords{"unknown", "ok", "aborted", "problems"};

void writeMigrationStep(JsonWriter &json, const Core::MigrationProgress &progress)
{
    json.object({{"percent", progress.percent()},
                 {"transferredBytes", progress.transferred},
                 {"remainingBytes", progress.remaining},
                 {"totalBytes", progress.total}});
}
} // namespace

void write(JsonWriter &json, const QList<Core::Vm> &guests)
{
    json.key("vms");
    json.array(guests, [](JsonWriter &to, const Core::Vm &vm) {
        to.object({{"vmid", vm.id},
                   {"name", orNull(vm.name)},
                   {"status", orNull(stateKeyword(guestWords, vm.state))},
                   {"memMiB", vm.memory.value / (1024 * 1024)},
                   {"bootDiskGiB", gib(vm.bootDisk)},
                   {"pid", vm.pid}});
    });
}

void write(JsonWriter &json, const Core::QmStatus &status)
{
    json.members({{"status", orNull(status.word)},
                  {"name", orNull(status.name)},
                  {"ha", status.highlyAvailable},
                  {"pid", status.pid},
                  {"uptimeSeconds", status.uptime}});
}

void write(JsonWriter &json, const Core::VmPlacements &placements)
{
    json.key("vms");
    json.array(placements, [](JsonWriter &to, const Core::VmPlacement &placement) {
        to.object(
            {{"vmid", placement.id}, {"node", placement.node}, {"container", placement.container}});
    });
}

void write(JsonWriter &json, const Core::BootGuests &guests)
{
    json.member("vmids", guests.ids);
}

void write(JsonWriter &json, const Core::RunningGuests &guests)
{
    json.member("vmids", guests.ids);
}

void write(JsonWriter &json, const Core::QemuStates &guests)
{
    json.member("vms", listOf(guests, [](JsonWriter &to, const Core::QemuState &guest) {
                    to.object({{"vmid", guest.id},
                               {"status", orNull(stateKeyword(guestWords, guest.state))}});
                }));
}

void write(JsonWriter &json, const Core::Migration &migration)
{
    json.members({{"result", stateKeyword(migrationWords, migration.result)},
                  {"reason", orNull(migration.reason)},
                  {"durationSeconds", migration.duration},
                  {"downtimeMs", migration.downtime},
                  {"progress", listOf(migration.progress, writeMigrationStep)}});
}
} // namespace Ctl
