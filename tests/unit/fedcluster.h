// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/collect/snapshotstore.h"
#include "core/model/facts/freshfacts.h"
#include "core/monitor/clustermonitor.h"
#include "tests/fakecluster/fakeclock.h"

#include <QThreadPool>

namespace Testing
{
// A store and its monitor, as in a session of the window, with snapshots that a test supplies.
class FedCluster
{
public:
    FedCluster(const Core::ClusterSnapshot &first, QThreadPool &pool)
    {
        store.reset(first.clusterName, first.machines.values());
        store.apply(patchesTo(first));
        monitor.assessOn(pool);
    }

    // What the probes would report. A machine that is not connected keeps its last facts.
    QList<Core::Patch> patchesTo(const Core::ClusterSnapshot &wanted)
    {
        QList<Core::Patch> patches;
        for (const Core::Machine &machine : wanted.machines) {
            Core::Patch patch{machine.name, Core::Observer(machine.name), {}};
            Core::Contact contact = Core::machineOf(*store.current(), machine.name).contact;
            if (contact.state != machine.contact.state)
                contact = {machine.contact.state, clock.now(), {}};
            patch.facts << Core::ContactFact{contact};
            for (const int guest : Core::machineOf(*store.current(), machine.name).moves.keys())
                patch.facts << Core::MoveFact{guest, std::nullopt};
            for (const int guest : machine.moves.keys())
                patch.facts << Core::MoveFact{guest, machine.moves[guest]};
            if (Core::isMachineReachable(machine)) {
                std::apply([&](auto... member) { (report(machine, member, patch), ...); },
                           Core::factMembers);
            }
            for (const Core::Observed<Core::BmcState> &power : machine.bmc)
                markFresh(power.evidence);
            patches << patch;
        }
        return patches;
    }

    void publish(const Core::ClusterSnapshot &wanted) { store.apply(patchesTo(wanted)); }

    FakeClock clock;
    Core::SnapshotStore store{clock};
    Core::ClusterMonitor monitor{store, clock};

private:
    void markFresh(const Core::EvidenceRef &evidence)
    {
        store.updateLastSeen(evidence.machine, evidence.probe, {.at = clock.now()});
    }

    template <typename T>
    void report(const Core::Machine &machine, Core::Observed<T> Core::Machine::*member,
                Core::Patch &patch)
    {
        const Core::Observed<T> &fact = machine.*member;
        markFresh(fact.evidence);
        if (fact != Core::machineOf(*store.current(), machine.name).*member)
            patch.facts << fact;
    }
};
} // namespace Testing
