// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/closingsteps.h"

#include "core/action/splitbrain/discardsteps.h"
#include "core/action/splitbrain/keptproof.h"
#include "core/action/splitbrain/nodecommands.h"
#include "core/action/splitbrain/restart.h"
#include "core/action/splitbrain/rolesteps.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/savedcopies.h"
#include "core/plan/jobstages.h"

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
Condition repairConnectedCondition(const Repair &repair)
{
    return bothConnectedCondition(repair.victimNode(), repair.keptNode(), repair.resource());
}

Step compareVolumeGroupsStep(const Repair &repair)
{
    const auto compare = [repair](Shell &shell) -> Expected<void> {
        const Expected<VolumeGroups> here
            = listGroups(shell, repair.victimNode(), repair.use.groups);
        const Expected<VolumeGroups> there
            = here ? listGroups(shell, repair.keptNode(), repair.use.groups) : here;
        if (!there)
            return tl::unexpected(there.error());
        if (*here == *there)
            return {};
        return conditionNotMetError(
            Message::tr("The volume groups on %1 and %2 differ",
                        {repair.victimNode().text(), repair.keptNode().text()}));
    };
    return watchStep({.title = Message::tr("Compare the volume groups on both nodes"),
                      .copies = CopyEffects::none(),
                      .preview = previewOf(listGroupsCommand(repair.use.groups)),
                      .timeout = 2 * lvmTimeout},
                     compare);
}

void addPromotions(std::vector<Step> &steps, const Repair &repair)
{
    bool bothPrimary = !repair.promoted.isEmpty();
    for (const DrbdSide *side : {&repair.pair.local, &repair.pair.peer}) {
        if (!repair.promoted.contains(side->node)) {
            bothPrimary = bothPrimary && side->role() == Role::Primary;
            continue;
        }
        // Promoting a node while the Primary is disconnected would cause another split brain.
        steps.push_back(
            onlyIf(repairConnectedCondition(repair), promoteStep(*side, repair.resource())));
        if (!repair.use.groups.isEmpty())
            steps.push_back(scanStep(side->node));
    }
    if (bothPrimary && !repair.use.groups.isEmpty())
        steps.push_back(compareVolumeGroupsStep(repair));
}

// A diskless witness disconnects from the side whose data generation it does not recognize.
Step reconnectTiebreakerStep(const Repair &repair, const DrbdSide &side, const NodeName &witness)
{
    const auto isConnecting = [witness](const DrbdResource &volume) {
        const DrbdPeer *peer = firstWith(volume.peers, &DrbdPeer::node, witness);
        return peer && peer->connection != DrbdConnection::StandAlone;
    };
    const QString link = repair.resource().text() + u':' + witness.text();
    return commandStep(
        {.title = Message::tr("Reconnect %1 to %2", {side.node.text(), witness.text()}),
         .copies = CopyEffects::none(),
         .effect = {.kind = EffectKind::Connect, .object = link}},
        side.node, drbdadm(*side.syntax, u"connect"_s, ResourceName(link)),
        volumeCondition(side.node, repair.resource(),
                        message("%1: %2", {witness.text(), word(DrbdConnection::WFConnection)}),
                        isConnecting));
}

void addTiebreakerSteps(std::vector<Step> &steps, const Repair &repair)
{
    for (const DrbdSide *side : {&repair.pair.local, &repair.pair.peer}) {
        for (const DrbdPeer &third : side->thirdPeers()) {
            if (third.connection == DrbdConnection::StandAlone)
                steps.push_back(reconnectTiebreakerStep(repair, *side, third.node));
        }
    }
}

// Every guest that the repair leaves stopped must be reported as waiting for its saved copy.
Expected<void> checkWaitingGuestsListed(const Repair &repair, const ClusterSnapshot &now)
{
    const QList<SavedVersion> versions = savedVersions(now);
    for (const StoppedGuest &guest : repair.waiting) {
        if (!firstWith(versions, &SavedVersion::owner, CopyOwner{.guest = guest.id})
            && !isRunningAnywhere(guest.id, now))
            return conditionNotMetError(Message::tr(
                "Guest %1 has no saved copy to restore. Finish the repair to restart the guest.",
                {QString::number(guest.id)}));
    }
    return {};
}

Step finishStep(const Repair &repair)
{
    const Condition ended
        = both(repairConnectedCondition(repair), [repair](const ClusterSnapshot &now) {
              return checkWaitingGuestsListed(repair, now);
          });
    const auto finish = [repair, ended](Shell &shell) {
        return confirmCondition(shell, ended).map([&] {
            finishRecord(*repair.record, [&repair](int guest) {
                return firstWith(repair.waiting, &StoppedGuest::id, guest) != nullptr;
            });
            for (const SharedRecord &record : repair.earlier)
                finishRecord(*record, [](int) { return false; });
        });
    };
    return recordStep(Message::tr("Check the connection and mark the repair as complete"),
                      repair.nodes(), QList{repair.record} + repair.earlier, finish);
}
} // namespace

std::vector<Step> closingSteps(const Repair &repair, RepairStage from)
{
    const bool proves = from == RepairStage::Discarding;
    const bool guards = proves && !repair.isDiscardDone;
    std::vector<Step> steps{resyncStep(repair, guards ? Direction::Guarded : Direction::Any)};
    closeStage(steps, Message::tr("Copy the data to %1", {repair.victimNode().text()}));
    if (proves)
        steps.push_back(verifyKeptSideStep(repair));
    addPromotions(steps, repair);
    if (proves)
        steps.push_back(recordBaselinesStep(repair));
    closeStage(steps, Message::tr("Verify the copies"));
    for (const StoppedGuest &guest : repair.restarted)
        steps.push_back(restartStep(guest, *repair.tool));
    addTiebreakerSteps(steps, repair);
    steps.push_back(finishStep(repair));
    closeStage(steps, Message::tr("Return to service"));
    return steps;
}
} // namespace Core
