// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/patch.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/facts/links.h"
#include "core/model/facts/missingdisks.h"
#include "core/model/facts/pacemakerdependencies.h"

#include <QHash>

namespace Core
{
namespace
{
// The workstation refreshes its own reading within seconds. That reading may also be newer than a
// power-on restored from the audit log.
bool isOutdated(PowerState reading, const Observer &observer, const PowerRequest &verified)
{
    if (verified.off)
        return reading == PowerState::On;
    return reading == PowerState::Off && observer != Observer(Workstation());
}

// An error records why the fact could not be read again. The last value is kept, marked as stale.
template <typename T> void replace(Observed<T> &target, const Observed<T> &fact)
{
    if (fact.value || !fact.error || !target.value)
        target = fact;
    else
        target.error = fact.error;
}

// promoted-max decides which clones are guests, and comes from another probe than the status.
void applyPromotionLimits(Machine &machine)
{
    if (!machine.pacemaker.value || !machine.pacemakerConfig.value)
        return;
    PacemakerStatus &status = *machine.pacemaker.value;
    const QMap<QString, int> limits = promotionLimitsOf(*machine.pacemakerConfig.value);
    if (status.answer.code != 0 || status.promotedMax == limits)
        return;
    status.promotedMax = limits;
    machine.ha.value = haStatusOf(status);
    machine.running.value = runningGuestsFromStatus(machine.name, status);
    machine.vms.value = namedGuests(machine.name, status);
}

struct FactApplier {
    Machine &machine;
    const Observer &observer;

    void operator()(const ContactFact &fact) const
    {
        const bool isBack = fact.contact.state == ContactState::Connected
            && machine.contact.state != ContactState::Connected;
        if (isBack)
            machine.order.reset();
        machine.contact = fact.contact;
    }
    void operator()(const PowerRequestFact &fact) const
    {
        const bool isBack = fact.order && fact.order->seen && !fact.order->off
            && machine.contact.state == ContactState::Connected;
        machine.order = isBack ? std::nullopt : fact.order;
        if (!fact.order || !fact.order->seen)
            return;
        // The next reading through a node may be minutes away.
        for (auto view = machine.bmc.begin(); view != machine.bmc.end(); ++view) {
            if (view->value && isOutdated(view->value->power, view.key(), *fact.order))
                view->value.reset();
        }
    }
    void operator()(const MoveFact &fact) const
    {
        if (fact.share)
            machine.moves.insert(fact.guest, *fact.share);
        else
            machine.moves.remove(fact.guest);
    }
    void operator()(const ProvidersFact &fact) const { machine.providers = fact.providers; }
    void operator()(const AcceptedRisksFact &) const { } // applies to the cluster, not to a machine
    void operator()(const AcceptedSettingsFact &) const { }
    void operator()(const PartConnections &fact) const { machine.on = fact; }
    void operator()(const BmcFact &fact) const { replace(machine.bmc[observer], fact.state); }
    void operator()(Observed<CorosyncLinkStats> fact) const
    {
        if (fact.value && machine.corosyncLinkStats.value)
            fact.value = withAccumulatedLosses(*fact.value, *machine.corosyncLinkStats.value);
        replace(machine.corosyncLinkStats, fact);
    }
    void operator()(Observed<SmartStatus> fact) const
    {
        if (fact.value && machine.smart.value)
            fact.value = withMissingDisks(*fact.value, *machine.smart.value);
        replace(machine.smart, fact);
    }
    template <typename T> void operator()(const Observed<T> &fact) const
    {
        replace(machine.*std::get<Observed<T> Machine::*>(factMembers), fact);
        if constexpr (std::is_same_v<T, PacemakerStatus> || std::is_same_v<T, PacemakerPredictions>)
            machine.pacemakerPredictionsCurrent = machine.pacemaker.value
                && machine.pacemakerPredictions.value
                && sameSchedulerInput(*machine.pacemaker.value,
                                      machine.pacemakerPredictions.value->basis);
        // The running version comes with the quorum state, or from a separate probe.
        constexpr bool affectsVersion
            = std::is_same_v<T, QuorumState> || std::is_same_v<T, CorosyncVersions>;
        if (affectsVersion && machine.quorum.value && machine.corosyncVersions.value)
            machine.quorum.value->configVersion = int(machine.corosyncVersions.value->running.value(
                machine.quorum.value->nodeId, quint32(machine.quorum.value->configVersion)));
    }
};

void applyFacts(ClusterSnapshot &snapshot, const Patch &patch)
{
    for (const Fact &fact : patch.facts) {
        if (const auto *accepted = std::get_if<AcceptedRisksFact>(&fact))
            snapshot.acceptedRisks = accepted->ids;
        if (const auto *accepted = std::get_if<AcceptedSettingsFact>(&fact))
            snapshot.acceptedSettings = accepted->settings;
    }
    const auto machine = snapshot.machines.find(patch.machine);
    if (machine == snapshot.machines.end())
        return;
    for (const Fact &fact : patch.facts)
        std::visit(FactApplier{*machine, patch.observer}, fact);
    applyPromotionLimits(*machine);
}

struct Volume {
    ResourceName name;
    int number = 0;
};

// drbdadm lists the minors of a resource in volume order. The peer's list is used until the
// machine's own is available, so that a resource never appears under two names.
QHash<int, Volume> volumesOf(const Machine &machine, const Machine &peer)
{
    QHash<int, Volume> volumes;
    QHash<ResourceName, int> next;
    const Machine &reportedValue = machine.drbdNames.value ? machine : peer;
    const DrbdNames names = reportedValue.drbdNames.value.value_or(DrbdNames());
    for (const DrbdName &name : names)
        volumes.insert(name.minor, {name.name, next[name.name]++});
    return volumes;
}

// Checks each name before writing it, because a write detaches a list that another snapshot shares.
void assignResourceNames(Machine &machine, const Machine &other)
{
    const QHash<int, Volume> volumes = volumesOf(machine, other);
    const NodeName &peer = other.name;
    QList<DrbdResource> &resources = machine.drbd.value->resources;
    for (qsizetype i = 0; i < resources.size(); ++i) {
        const DrbdResource &resource = std::as_const(resources)[i];
        const auto reportedValue = volumes.constFind(resource.minor);
        if (reportedValue != volumes.constEnd()
            && (reportedValue->name != resource.name || reportedValue->number != resource.volume)) {
            resources[i].name = reportedValue->name;
            resources[i].volume = reportedValue->number;
        }
        const QList<DrbdPeer> &peers = std::as_const(resources)[i].peers;
        if (peers.size() == 1 && peers.first().node.isEmpty() && !peer.isEmpty())
            resources[i].peers.first().node = peer;
    }
}

void assignAllResourceNames(ClusterSnapshot &snapshot)
{
    for (Machine &machine : snapshot.machines) {
        if (machine.drbd.value)
            assignResourceNames(machine, machineOf(snapshot, peerOf(snapshot, machine.name)));
    }
}

void chooseConfiguration(ClusterSnapshot &snapshot)
{
    snapshot.configuration.reset();
    for (const Machine &machine : std::as_const(snapshot.machines)) {
        const auto &reportedValue = machine.configuration.value;
        if (reportedValue
            && (!snapshot.configuration
                || reportedValue->version > snapshot.configuration->version))
            snapshot.configuration = reportedValue;
    }
    if (snapshot.configuration && !snapshot.configuration->name.isEmpty())
        snapshot.clusterName = snapshot.configuration->name;
}
} // namespace

Fact::Fact(const Fact &other) = default;
Fact::Fact(Fact &&other) noexcept = default;
Fact &Fact::operator=(const Fact &other) = default;
Fact &Fact::operator=(Fact &&other) noexcept = default;
Fact::~Fact() = default;
bool Fact::operator==(const Fact &other) const = default;

ClusterSnapshot applied(ClusterSnapshot before, const QList<Patch> &patches)
{
    for (const Patch &patch : patches)
        applyFacts(before, patch);
    assignAllResourceNames(before);
    chooseConfiguration(before);
    before.links = linksOf(before);
    before.doubled = findDuplicateGuests(before, patches);
    return before;
}

ClusterSnapshot applied(ClusterSnapshot before, const Patch &patch)
{
    return applied(std::move(before), QList<Patch>{patch});
}
} // namespace Core
