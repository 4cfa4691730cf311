// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/gui/samplecluster.h"

// The sample cluster in the situations of the manual's emergency chapters.
namespace EmergencySample
{
using namespace Qt::StringLiterals;
using SampleCluster::node;

inline Core::Error noResponseFrom(const QString &address, int port)
{
    return {Core::ErrorKind::Unreachable,
            Core::message("No response from %1, port %2", {address, port}),
            {}};
}

// The HA guest 101 runs on node2.
inline Core::ClusterSnapshot withGuestOnNode2(Core::ClusterSnapshot snapshot)
{
    Core::Machine &first = snapshot.machines[node(1)];
    Core::Machine &second = snapshot.machines[node(2)];
    second.vms.value->prepend(first.vms.value->takeAt(1));
    first.running.value->ids = {100, 102};
    second.running.value->ids = {101, 103};
    for (Core::Machine *machine : {&first, &second}) {
        (*machine->placements.value)[1] = {101, node(2), false};
        machine->ha.value->services.last().owner = node(2);
    }
    return snapshot;
}

// node2 and its BMC have lost power, so fencing fails and guest 101 stays down.
inline Core::ClusterSnapshot unfencedNode2()
{
    Core::ClusterSnapshot snapshot = withGuestOnNode2(SampleCluster::fencedNode2());
    Core::FenceDomain &domain = *snapshot.machines[node(1)].fenceDomain.value;
    domain.victimCount = 1;
    domain.victimNow = 2;
    domain.wait = Core::FenceWait::Fencing;
    Core::Observed<Core::BmcState> &bmc = snapshot.machines[node(2)].bmc.first();
    bmc.value.reset();
    bmc.error = noResponseFrom(u"192.168.1.22"_s, 623);
    return snapshot;
}

// node2 has booted a new system, which has another host key.
inline Core::ClusterSnapshot reinstalledNode2()
{
    Core::ClusterSnapshot snapshot = SampleCluster::fencedNode2();
    Core::Machine &machine = snapshot.machines[node(2)];
    machine.bmc.first().value = Core::BmcState{Core::PowerState::On};
    machine.contact.state = Core::ContactState::Refused;
    machine.contact.error
        = Core::Error{Core::ErrorKind::HostKeyChanged,
                      Core::message("The host key of %1 was not accepted", {machine.address}),
                      {}};
    return snapshot;
}

// The disk of r1 has failed on node2.
inline Core::ClusterSnapshot disklessNode2()
{
    Core::ClusterSnapshot snapshot = SampleCluster::healthy();
    SampleCluster::drbd(snapshot, 2, 1).disk = Core::DiskState::Diskless;
    SampleCluster::drbd(snapshot, 1, 1).peers.first().disk = Core::DiskState::Diskless;
    return snapshot;
}

// The workstation has lost its network.
inline Core::ClusterSnapshot unreachableMachines()
{
    Core::ClusterSnapshot snapshot = SampleCluster::healthy();
    for (Core::Machine &machine : snapshot.machines) {
        machine.contact = {.state = Core::ContactState::Lost,
                           .since = SampleCluster::now(),
                           .error = noResponseFrom(machine.address, 22)};
        for (Core::Observed<Core::BmcState> &bmc : machine.bmc) {
            bmc.value.reset();
            bmc.error = noResponseFrom(machine.address, 623);
        }
    }
    return snapshot;
}
} // namespace EmergencySample
