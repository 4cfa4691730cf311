// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/repair/resyncsteps.h"

#include "core/setup/drbdsteps.h"
#include "core/setup/setupsteps.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr auto recheckTimeout = 2min;

// Pacemaker does not retry a resource that failed to start until its failure is cleared.
constexpr auto startResourceScript = R"sh(trap '' HUP PIPE
modprobe drbd && drbdadm adjust "$1" </dev/null || exit
[ -z "$2" ] || crm_resource --cleanup --resource "$2" --node "$3")sh";
constexpr auto isAttachedScript
    = R"sh(drbdadm dstate "$1" | grep -xE '(Inconsistent|UpToDate)/UpToDate')sh";

Expected<SurveyedVolume> readVolume(Shell &shell, const NodeName &node, const QString &target)
{
    const Command query = volumeQuery(target);
    // A script that gives up ends by a signal, which says less than its output.
    return shell.run(node, query).and_then([&](const CommandOutput &output) {
        return parseVolumeQuery(output.out).and_then([&](const SurveyedVolume &volume) {
            return checkExitStatus(node, query, output).map([&](const CommandOutput &) {
                return volume;
            });
        });
    });
}

Step withPrecheck(std::function<Expected<void>(Shell &)> check, Step step)
{
    step.info.timeout += recheckTimeout;
    step.execute = [check = std::move(check), write = step.execute](Shell &shell) {
        return check(shell).and_then([&] { return write(shell); });
    };
    return step;
}

// Empty if the planned device may be written to.
Message backingObstacle(const SurveyedVolume &found, BackingContent expected, const NodeName &node,
                        const VolumeReplacement &volume)
{
    const QList<Argument> place{volume.device, node.text()};
    if (found.backing != volume.device)
        return Message::tr("%1 on %2 is not the disk of %3. Nothing was written to it.",
                           {volume.device, node.text(), volume.failed.target});
    if (found.content == BackingContent::Missing)
        return Message::tr("%1 on %2 is missing or cannot be read. Nothing was written to it.",
                           place);
    if (!found.isDetached())
        return Message::tr("%1 on %2 is already in use by DRBD. Nothing was written to it.", place);
    if (found.sectorSize != 0 && volume.good.sectorSize != 0
        && found.sectorSize != volume.good.sectorSize)
        return Message::tr("%1 on %2 does not have the sector size of the other replica. Nothing "
                           "was written to it.",
                           place);
    if (found.backingSize < volume.requiredSize())
        return Message::tr("%1 on %2 is too small. Nothing was written to it.", place);
    if (found.content == BackingContent::Data)
        return Message::tr(
            "%1 on %2 is in use, or cannot be proven blank. Nothing was written to it.", place);
    if (found.content != expected)
        return Message::tr(
            "The DRBD metadata of %1 on %2 is not as planned. Nothing was written to it.", place);
    return {};
}

Step withBackingCheck(BackingContent content, const NodeName &node, const VolumeReplacement &volume,
                      Step step)
{
    step.info.pointOfNoReturn = true;
    const auto check = [=](Shell &shell) -> Expected<void> {
        const Expected<SurveyedVolume> found = readVolume(shell, node, volume.failed.target);
        if (!found)
            return tl::unexpected(found.error());
        if (const Message obstacle = backingObstacle(*found, content, node, volume);
            !obstacle.isEmpty())
            return refused(obstacle);
        return {};
    };
    return withPrecheck(check, std::move(step));
}

// `volumes` is one volume of a connected resource, or every volume of a disconnected one.
Step attachStep(const DiskReplacement &replacement, const QList<VolumeReplacement> &volumes)
{
    const NodeName &node = replacement.node;
    const SurveyedVolume &first = volumes.first().failed;
    const QString name = first.isConnected() ? first.target : first.resource();
    const Command attach = first.isConnected()
        ? commandLine({u"drbdadm"_s, u"attach"_s, name})
        : visibleScript(startResourceScript, {name, first.pacemakerId, node.text()});
    QList<StateTest> tests;
    for (const VolumeReplacement &volume : volumes)
        tests.append({node, visibleScript(isAttachedScript, {volume.failed.target}),
                      Message::tr("The resync of %1 has not started. Check the kernel log of %2.",
                                  {volume.failed.target, node.text()})});
    Step step
        = stepWithStateTests({.title = Message::tr("Copy %1 from %2 to the new disk of %3",
                                                   {name, replacement.peer.text(), node.text()}),
                              .copies = CopyEffects::erases(node, {.volumes = {name}}),
                              .timeout = 2min},
                             {{node, attach}}, tests);
    for (const VolumeReplacement &volume : volumes)
        step = withBackingCheck(BackingContent::NewMetadata, node, volume, step);
    return withGoodReplicaCheck(replacement.peer, volumes, step);
}
} // namespace

Step withGoodReplicaCheck(const NodeName &peer, const QList<VolumeReplacement> &volumes, Step step)
{
    const auto check = [=](Shell &shell) -> Expected<void> {
        for (const VolumeReplacement &volume : volumes) {
            const Expected<SurveyedVolume> found = readVolume(shell, peer, volume.good.target);
            if (!found)
                return tl::unexpected(found.error());
            if (found->state.disk == DiskState::UpToDate && !found->isInSync()
                && found->generation.current().isEmpty())
                return refused(Message::tr("The data generation of %1 on %2 cannot be read, so "
                                           "this copy may have changed. Check again.",
                                           {volume.good.target, peer.text()}));
            if (found->state.disk != DiskState::UpToDate
                || !found->generation.descendsFrom(volume.good.generation))
                return refused(Message::tr("The copy of %1 on %2 is no longer the one that was "
                                           "confirmed. Check again.",
                                           {volume.good.target, peer.text()}));
        }
        return {};
    };
    return withPrecheck(check, std::move(step));
}

std::vector<Step> attachSteps(const DiskReplacement &replacement)
{
    const NodeName &node = replacement.node;
    std::vector<Step> steps;
    QMap<QString, QList<VolumeReplacement>> attachedTogether;
    for (const VolumeReplacement &volume : replacement.volumes) {
        const SurveyedVolume &failed = volume.failed;
        attachedTogether[failed.isConnected() ? failed.target : failed.resource()] << volume;
        if (volume.reusesBacking && failed.content == BackingContent::NewMetadata)
            continue;
        const Step create = createDrbdMetadataStep(node, failed.target, volume.device);
        steps.push_back(
            withGoodReplicaCheck(replacement.peer, {volume},
                                 withBackingCheck(BackingContent::Blank, node, volume, create)));
    }
    for (const QList<VolumeReplacement> &volumes : std::as_const(attachedTogether))
        steps.push_back(attachStep(replacement, volumes));
    return steps;
}

Step awaitBothUpToDateStep(const NodeName &node, const NodeName &peer, const QString &target)
{
    const StateTest confirmed{
        peer, visibleScript(R"(drbdadm dstate "$1" | grep -x UpToDate/UpToDate)", {target}),
        Message::tr("%1 is not in sync yet.", {target})};
    Step step = awaitDrbdSyncStep(node, target);
    step.verify = [confirmed, synced = step.verify](Shell &shell) {
        return synced(shell).and_then([&] { return awaitTests(shell, {confirmed}, 30s); });
    };
    return step;
}
} // namespace Core
