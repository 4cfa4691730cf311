// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/powerprobe.h"
#include "core/parse/drbdlog.h"
#include "gui/training/labtruth.h"
#include "tests/gui/faketools.h"
#include "tests/gui/samplecluster.h"
#include "tests/unit/provensample.h"

// The sample cluster as the manual shows it. Tests leave out the facts that they do not need, which
// would be blank or unknown in a picture.
namespace ManualSample
{
using namespace Qt::StringLiterals;
using SampleCluster::node;
using SampleCluster::observedValue;

inline void addFencing(Core::ClusterSnapshot &snapshot, int id)
{
    const QString device = u"ipmi%1"_s.arg(id);
    Core::ClusterConfig &config = *snapshot.machines[node(1)].configuration.value;
    config.totemToken = std::chrono::seconds(54);
    config.nodes << Core::ConfiguredNode{node(id), id, 1, {{u"1"_s, {{device, {}}}}}};
    Core::FenceDevice bmc;
    bmc.name = device;
    config.fenceDevices << bmc;

    Core::Machine &machine = snapshot.machines[node(id)];
    const Core::NodeName peer = node(3 - id);
    const Core::Observed<Core::BmcState> power = machine.bmc.first();
    machine.bmc.insert(peer, {power.value, power.error, {peer, Core::powerProbe(node(id))}});
}

inline void addResources(Core::Machine &machine, qint64 usedGiB)
{
    constexpr qint64 gibibyte = 1 << 20; // in KiB
    machine.capacity
        = observedValue(machine.name, "capacity",
                        Core::Capacity{.freeMemory = Core::fromKiB((32 - usedGiB) * gibibyte),
                                       .usedMemory = Core::fromKiB(usedGiB * gibibyte)});
    machine.guestStorage
        = observedValue(machine.name, "guest-storage", Sample::storageOf({100, 101, 102, 103}));
    machine.physicalVolumes
        = observedValue(machine.name, "pvs",
                        Core::PhysicalVolumes{{u"/dev/drbd1"_s, u"vg1"_s, {}, {}, {}},
                                              {u"/dev/drbd2"_s, u"vg2"_s, {}, {}, {}}});
    Core::NetInterface bridge;
    bridge.name = u"vmbr0"_s;
    *machine.interfaces.value << bridge;
    const QByteArray verified = "now 1382410680 +0000 400000.00\n"
                                "[220000.000000] block drbd1: Online verify done (total 900 sec; "
                                "paused 0 sec; 97000 K/sec)\n"
                                "[221000.000000] block drbd2: Online verify done (total 900 sec; "
                                "paused 0 sec; 97000 K/sec)\n";
    machine.drbdLog = observedValue(machine.name, "drbd-log", Core::parseDrbdLog(verified).value());
}

inline void addGuestLoads(Core::Machine &machine)
{
    using std::chrono::days;
    const QMap<int, Core::GuestLoad> loads{{100, {15, 55, days(12)}},
                                           {101, {35, 80, days(12)}},
                                           {102, {5, 40, days(61)}},
                                           {103, {60, 25, days(3)}}};
    Core::PveUsage usage;
    for (const int guest : machine.running.value->ids)
        usage.loads.insert(guest, loads.value(guest));
    machine.pveUsage = observedValue(machine.name, "qemu-states", usage);
}

inline Core::ClusterSnapshot completed(Core::ClusterSnapshot snapshot)
{
    for (const int id : {1, 2}) {
        for (const int member : {1, 2})
            snapshot.machines[node(id)].ha.value->nodes << Core::ClustatNode{.name = node(member),
                                                                             .id = member,
                                                                             .online = true,
                                                                             .local = member == id,
                                                                             .haManager = true};
        addFencing(snapshot, id);
        addGuestLoads(snapshot.machines[node(id)]);
        addResources(snapshot.machines[node(id)], id == 1 ? 13 : 5);
    }
    return Core::applied(std::move(snapshot), QList<Core::Patch>());
}

// The training cluster's own status, with or without its replication cable.
inline Gui::LabTruth labStatus(bool isCut)
{
    Gui::LabTruth truth;
    truth.copies = QList<Gui::LabCopy>(4, Gui::LabCopy{.primary = true, .same = !isCut});
    truth.guests = {{100, u"node1"_s}, {101, u"node1"_s}};
    if (isCut)
        truth.cut << u"drbd"_s;
    return truth;
}

// Adds the probe output from which the CPU gauges and the BMCs' response times are computed.
template <typename Source> class Measured : public Source
{
public:
    using Source::Source;

    Core::ProbeResult evidence(const Core::EvidenceRef &ref) const override
    {
        Core::ProbeResult result = Source::evidence(ref);
        const bool isFirst = ref.machine == node(1);
        result.duration = std::chrono::milliseconds(isFirst ? 120 : 140);
        if (ref.probe.text() == u"uptime")
            result.output = QByteArray::number(m_uptime) + ' '
                + QByteArray::number(m_uptime * (isFirst ? 5 : 7));
        else if (ref.probe.text() == u"capacity")
            result.output = "0-7\n";
        return result;
    }

    Core::MachineTools *machineTools() const override { return &m_tools; } // enables their buttons

    // The CPU gauge is the difference between two readings.
    void poll() { m_uptime += 10; }

private:
    mutable FakeTools::FakeMachineTools m_tools;
    int m_uptime = 41 * 86400;
};
} // namespace ManualSample
