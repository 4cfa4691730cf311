// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/unit/pvepair.h"

// Guests outside HA for the Proxmox VE pair, and helpers that read a plan.
namespace Testing
{
inline Core::ClusterSnapshot withOutput(const Core::ClusterSnapshot &snapshot,
                                        const Core::NodeName &node, const char *probe,
                                        const QByteArray &output)
{
    Core::ProbeResult result = answer(QString::fromLatin1(probe), output);
    result.machine = node;
    return Core::applied(snapshot, {probeOf(result.probe.text())->read(result)});
}

// Adds the guest to .vmlist, or moves it.
inline Core::ClusterSnapshot withGuest(Core::ClusterSnapshot snapshot,
                                       const Core::VmPlacement &guest)
{
    for (Core::Machine &node : snapshot.machines) {
        if (!node.placements.value)
            continue;
        node.placements.value->removeIf(
            [&guest](const Core::VmPlacement &one) { return one.id == guest.id; });
        *node.placements.value << guest;
    }
    return snapshot;
}

inline Core::ActionPlan guestPlanOf(Core::VerbKind kind, int vmid,
                                    const Core::ClusterSnapshot &snapshot)
{
    return Core::planVerb({.kind = kind, .vmid = vmid}, snapshot);
}

inline Core::ActionPlan nodePlanOf(Core::VerbKind kind, const Core::NodeName &node,
                                   const Core::ClusterSnapshot &snapshot)
{
    return Core::planVerb({.kind = kind, .node = node}, snapshot);
}

inline QStringList commandsOf(const Core::ActionPlan &plan)
{
    QStringList lines;
    for (const Core::Step &step : plan.steps)
        lines << step.info.preview;
    return lines;
}

// The ids of the blockers, separated by spaces.
inline QString blockersOf(const Core::ActionPlan &plan)
{
    QStringList ids;
    for (const Core::Finding &finding : plan.findings) {
        if (finding.severity == Core::Severity::Blocker)
            ids << finding.id;
    }
    return ids.join(u' ');
}

// Empty if the plan has no such check result.
inline QString findingTextOf(const Core::ActionPlan &plan, const char *id)
{
    for (const Core::Finding &finding : plan.findings) {
        if (finding.id == QLatin1StringView(id))
            return logText(finding.text);
    }
    return {};
}
} // namespace Testing
