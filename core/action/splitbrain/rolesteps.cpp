// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/rolesteps.h"

#include "core/action/splitbrain/nodecommands.h"
#include "core/model/facts/firstof.h"

namespace Core
{
using namespace Qt::StringLiterals;

Step disconnectStep(const DrbdSide &side, const ResourceName &resource)
{
    return commandStep(
        {.title = Message::tr("Disconnect %1 on %2", {resource.text(), side.node.text()}),
         .copies = CopyEffects::none(),
         .effect = {.kind = EffectKind::Disconnect, .object = resource.text()}},
        side.node, drbdadm(*side.syntax, u"disconnect"_s, connectionNameOf(side, resource)),
        standAloneCondition(side.node, resource));
}

Step promoteStep(const DrbdSide &side, const ResourceName &resource)
{
    return commandStep(
        {.title = Message::tr("Make %1 Primary on %2", {resource.text(), side.node.text()}),
         .copies = CopyEffects::none(),
         .effect = {.kind = EffectKind::Promote, .object = resource.text()}},
        side.node, drbdadm(*side.syntax, u"primary"_s, resource),
        drbdRoleCondition(side.node, resource, Role::Primary));
}

Step demoteStep(const DrbdSide &side, const ResourceName &resource)
{
    return commandStep(
        {.title = Message::tr("Make %1 Secondary on %2", {resource.text(), side.node.text()}),
         .copies = CopyEffects::none(),
         .effect = {.kind = EffectKind::Demote, .object = resource.text()}},
        side.node, drbdadm(*side.syntax, u"secondary"_s, resource),
        drbdRoleCondition(side.node, resource, Role::Secondary));
}

Step deactivateGroupStep(const NodeName &node, const QString &group)
{
    Command command{u"vgchange"_s, {u"-an"_s, group}};
    command.timeout = lvmTimeout;
    Step step = commandStep(
        {.title = Message::tr("Deactivate the volumes of %1 on %2", {group, node.text()}),
         .copies = CopyEffects::none(),
         .timeout = lvmTimeout,
         .effect = {.kind = EffectKind::Deactivate, .object = group}},
        node, command);
    step.verify = [node, group](Shell &shell) {
        return listVolumes(shell, node, {group})
            .and_then([&node](const LogicalVolumes &volumes) -> Expected<void> {
                if (const LogicalVolume *active = firstOf(volumes, isActive))
                    return conditionNotMetError(
                        Message::tr("%1 is still active on %2", {pathOf(*active), node.text()}));
                return {};
            });
    };
    return step;
}

Step scanStep(const NodeName &node)
{
    Command command{u"vgscan"_s, {}};
    command.timeout = lvmTimeout;
    return commandStep({.title = Message::tr("Rescan the volume groups on %1", {node.text()}),
                        .copies = CopyEffects::none(),
                        .timeout = lvmTimeout,
                        .effect = {.kind = EffectKind::Check}},
                       node, command);
}

bool mayHaveTwoPrimaries(const ClusterSnapshot &snapshot, const NodeName &node,
                         const ResourceName &resource)
{
    const DrbdResourceConfig *config = configOf(snapshot, node, resource);
    return !config || isSet(*config, u"net/allow-two-primaries"_s);
}
} // namespace Core
