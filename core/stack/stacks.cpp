// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/stacks.h"

#include "core/action/safety/jobguard.h"
#include "core/action/safety/safeguards.h"
#include "core/action/steps/steps.h"
#include "core/stack/pacemaker/pacemakerstack.h"
#include "core/stack/pve/pvestack.h"
#include "core/stack/pve3/pve3stack.h"

namespace Core
{
const QList<const Stack *> &allStacks()
{
    static const QList<const Stack *> all{&pve3Stack(), &pveStack(), &pacemakerStack()};
    return all;
}

const Stack &stackOf(const ClusterSnapshot &snapshot)
{
    for (const Stack *stack : allStacks()) {
        for (const Machine &machine : snapshot.machines) {
            // A quorum server may be a node of another cluster.
            if (machine.kind == MachineKind::Node && stack->matchesProviders(machine.providers))
                return *stack;
        }
    }
    for (const Stack *stack : allStacks()) {
        if (stack == snapshot.kind)
            return *stack;
    }
    return *allStacks().first();
}

QString platformNameOf(const ClusterSnapshot &snapshot)
{
    const Stack &stack = stackOf(snapshot);
    QStringList names;
    for (const Machine &node : snapshot.machines) {
        if (node.kind != MachineKind::Node || !stack.matchesProviders(node.providers))
            continue;
        const QString release = node.hypervisor.value ? node.hypervisor.value->release : QString();
        names << (stack.platformName() + u' ' + release.section(u'.', 0, 0)).trimmed();
    }
    names.removeDuplicates();
    return names.size() > 1 ? stack.platformName() : names.value(0);
}

ClusterSnapshot withDetectedStack(ClusterSnapshot snapshot)
{
    snapshot.kind = &stackOf(snapshot);
    return snapshot;
}

Providers allProviders()
{
    QList<Provider> all;
    for (const Stack *stack : allStacks())
        all << stack->providers();
    all << machineProviders();
    Providers shared;
    for (const Provider &provider : std::as_const(all)) {
        if (!firstOf(shared, [&provider](const auto &item) { return item->id == provider.id; }))
            shared << std::make_shared<const Provider>(provider);
    }
    return shared;
}

const Probe *probeOf(const ProbeId &id)
{
    static const QHash<ProbeId, Probe> all = [] {
        QHash<ProbeId, Probe> probes;
        for (const auto &provider : allProviders()) {
            for (const MachineKind kind : {MachineKind::Node, MachineKind::QuorumServer}) {
                for (const Probe &probe : provider->probes({NodeName(), kind, {}}))
                    probes.insert(probe.id, probe);
            }
        }
        return probes;
    }();
    const auto found = all.constFind(id);
    return found == all.cend() ? nullptr : &*found;
}

ActionPlan planVerb(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const Stack &stack = stackOf(snapshot);
    if (const PlanOfVerb plan = stack.planOf(verb.kind))
        return withUnfinishedJobs(withSafeguards(plan(verb, snapshot), snapshot), snapshot);
    ActionPlan plan = planFor(verb, snapshot, Message::tr("Not supported on this cluster type"));
    plan.confirmation = {};
    block(plan, "cluster.kind",
          Message::tr("This action is not available on clusters managed by %1",
                      {stack.words().haManager}));
    return plan;
}

bool hasVerb(VerbKind kind, const ClusterSnapshot &snapshot)
{
    return stackOf(snapshot).planOf(kind);
}

ActionPlan planActivation(const ActivationRequest &request, const ClusterSnapshot &snapshot)
{
    return stackOf(snapshot).planActivation(request, snapshot);
}

namespace
{
// A named type, so that the file that a planner writes can be retrieved.
struct ConfigurationPlanner {
    QByteArray text;
    Planner plan;
    ActionPlan operator()(const ClusterSnapshot &now) const { return plan(now); }
};
} // namespace

Planner activationPlannerFor(const ActivationRequest &request)
{
    return ConfigurationPlanner{request.text, [request](const ClusterSnapshot &now) {
                                    return planActivation(request, now);
                                }};
}

std::optional<Planner> rescuePlannerFor(const ActivationRequest &request,
                                        const ClusterSnapshot &snapshot)
{
    const Planner rescue = stackOf(snapshot).rescue(request, snapshot);
    return rescue ? std::optional<Planner>(ConfigurationPlanner{request.text, rescue})
                  : std::nullopt;
}

const QByteArray *configurationIn(const Planner &planner)
{
    const auto *writes = planner.target<ConfigurationPlanner>();
    return writes ? &writes->text : nullptr;
}
} // namespace Core
