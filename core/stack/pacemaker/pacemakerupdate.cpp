// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakerupdate.h"

#include "core/parse/pacemakersimulation.h"
#include "core/stack/corosync/corosyncrestart.h"
#include "core/stack/corosync/updateplan.h"
#include "core/stack/pacemaker/pacemakerdrain.h"
#include "core/stack/pacemaker/pacemakerplan.h"
#include "core/stack/pacemaker/pacemakerscripts.h"
#include "core/stack/pacemaker/pacemakerstack.h"
#include "core/stack/pacemaker/pacemakersteps.h"

namespace Core
{
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace
{
Expected<void> checkEmptyStandby(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const PacemakerStatus *status = pacemakerStatusOn(pacemakerCommandNode(snapshot), snapshot);
    const std::optional<PacemakerNode> member = pacemakerEntryOf(node, snapshot);
    if (!status || !member)
        return conditionNotMetError(Message::tr("No quorate node reports a Pacemaker status"));
    if (!member->standby)
        return conditionNotMetError(Message::tr("%1 is not in standby", {node.text()}));
    if (const QStringList left = resourcesOn(node, *status); !left.isEmpty())
        return conditionNotMetError(
            Message::tr("still running on %1: %2", {node.text(), left.join(u", "_s)}));
    return {};
}

bool runsPacemaker(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const std::optional<PacemakerNode> member = pacemakerEntryOf(node, snapshot);
    return member && member->online && !member->pending && pacemakerStatusOn(node, snapshot);
}

Command simulateStandbysCommand(const NodeName &first, const NodeName &second)
{
    const auto endStandby = [](const NodeName &node) {
        return Command{u"crm_standby"_s, {u"--node"_s, node.text(), u"--delete"_s}};
    };
    const Command settle = shellCommand(
        R"(crm_simulate --xml-file "$CIB_file" --simulate --save-output "$CIB_file" >/dev/null)");
    return cibSimulationCommand(
        {standbyCommand(first), settle, endStandby(first), settle, standbyCommand(second)},
        {endStandby(second)});
}

std::optional<QMap<int, NodeName>> placementAfterStandbys(const QByteArray &output)
{
    const Expected<PacemakerTrial> trial = parsePacemakerTrial(output);
    if (!trial || !trial->followUp)
        return std::nullopt;
    QMap<int, NodeName> placement;
    for (const PacemakerResource &guest : guestResources(trial->followUp->initialPlacements())) {
        if (guest.nodes.size() == 1)
            placement.insert(idFromGuestName(guest.id), guest.nodes.first());
    }
    return placement;
}
} // namespace

ActionPlan planPacemakerUpdate(const Verb &verb, const ClusterSnapshot &snapshot)
{
    static const UpdateStack stack{
        .planOf = pacemakerPlannerFor,
        .hasMaintenance = [](const ClusterSnapshot &) { return true; },
        .checkVacated = checkEmptyStandby,
        .runsManager = runsPacemaker,
        .undoDrain = undoStandby,
        .restart = {1s, 60s},
        .enterMaintenance = u"crm_standby --node %1 --update on"_s,
        .leaveMaintenance = u"crm_standby --node %1 --delete"_s,
        .moveGuest = u"crm_resource --resource RESOURCE --move --node %1"_s,
        .rebalancing = PlacementSimulation{simulateStandbysCommand, placementAfterStandbys}};
    if (verb.kind == VerbKind::RestartDaemons)
        return planCorosyncRestart(stack, verb, snapshot);
    return planUpdateVerb(stack, verb, snapshot);
}
} // namespace Core
