// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve3/drbdstage.h"

#include "core/setup/commonsettings.h"
#include "core/setup/pve3/drbdfiles.h"
#include "core/setup/pve3/drbdsurvey.h"
#include "core/setup/pve3/ipmistage.h"
#include "core/setup/pve3/nodesstage.h"
#include "core/setup/pve3/records.h"
#include "core/setup/pve3/storageplan.h"
#include "core/setup/unuseddisk.h"

namespace Core::Pve3
{
using namespace Qt::StringLiterals;

namespace
{
constexpr qint64 smallestPartition = 32; // MiB

// Never returns Ready, because setup does not modify a resource that may hold data.
StageReport checkReplicas(const SetupState &state, const QStringList &resources, StageReport report,
                          const Message &summary)
{
    QStringList syncing;
    for (const QString &resource : resources) {
        const ReplicaState replicas = replicaStateOf(state, resource);
        if (replicas == ReplicaState::Syncing)
            syncing << resource;
        else if (replicas != ReplicaState::InSync)
            report.block("setup.drbd.degraded",
                         Message::tr("%1 is not connected and UpToDate on both nodes. Repair it on "
                                     "the Replication page.",
                                     {resource}));
    }
    if (!syncing.isEmpty())
        return report.withConclusion(
            StageState::Waiting, Message::tr("Resync of %1 in progress", {syncing.join(u", ")}));
    return report.withConclusion(StageState::Done, summary);
}

StageReport checkOtherResources(const SetupState &state)
{
    QStringList resources;
    for (const NodeName &node : state.spec.nodeNames())
        resources << state.of(node).values("drbd-resource");
    resources.removeDuplicates();
    StageReport report;
    if (resources.isEmpty())
        report.block("setup.drbd.unreadable",
                     Message::tr("/etc/drbd.d contains resources, but drbdadm lists none. Check "
                                 "“drbdadm dump”."));
    return checkReplicas(state, resources, report, Message::tr("Existing DRBD resources"));
}

StageReport checkSharedResources(const SetupState &state)
{
    StageReport report;
    QStringList resources;
    for (const int number : {1, 2}) {
        const QString resource = u"r%1"_s.arg(number);
        if (!hasDrbdStorage(state, number))
            continue;
        resources << resource;
        if (replicaStateOf(state, resource) == ReplicaState::InSync
            && !isDualPrimary(state, resource))
            report.block(
                "setup.drbd.degraded",
                Message::tr(
                    "%1 is not connected in dual-primary mode. Repair it on the Replication page.",
                    {resource}));
    }
    return checkReplicas(state, resources, report, Message::tr("r1 and r2, dual-primary"));
}

bool hasResources(const MachineSurvey &survey)
{
    return survey.has("drbd-files") || survey.has("drbd-resource");
}

void checkNewStorage(const SetupState &state, StageReport &report)
{
    if (!state.spec.hasReplicationLink())
        report.block(
            "setup.drbd.link",
            Message::tr(
                "DRBD requires the replication addresses. Enter them in the Network stage."));
    checkUnusedDisks(state, nodesToPartition(state), report);
    QMap<NodeName, int> sectorSizes;
    for (const NodeName &node : state.spec.nodeNames())
        sectorSizes.insert(node, surveyedDisk(state.of(node)).sectorSize);
    checkSectorSizes(sectorSizes, report);
    if (!report.isBlocked() && partitionMebibytes(state) < smallestPartition)
        report.block("setup.disk.small",
                     Message::tr("The disks are too small for two partitions."));
    for (const NodeName &node : state.spec.nodeNames()) {
        checkHostname(state, node, report);
        if (state.spec.hasReplicationLink() && !state.of(node).has("replication-ping"))
            report.block(
                "setup.link.down",
                Message::tr("%1 cannot ping %2. Check the cable, the switch and the firewall.",
                            {node.text(), state.spec.peerOf(node).replicationAddress}));
        if (!report.isBlocked()
            && withHiddenPartitions(state.of(node).decoded("lvm-conf"), diskOf(state, node))
                   .isEmpty())
            report.block(
                "setup.lvm.conf",
                Message::tr("/etc/lvm/lvm.conf on %1 has no devices section. Restore the file.",
                            {node.text()}));
    }
    if (usesDrbdFencing(state.spec))
        report.warn(
            "setup.drbd.fencing",
            Message::tr(
                "If the replication link fails, one node is fenced. If the lost node cannot be "
                "fenced, I/O stays frozen on the other until you run “drbdadm resume-io all”."));
    else
        report.warn(
            "setup.drbd.unfenced",
            Message::tr(
                "If the replication link fails, both nodes keep writing. The result is a split "
                "brain, and a failover or migration then starts guests on old data."));
}

StageReport checkDrbd(const SetupState &state)
{
    StageReport report;
    const QList<NodeName> nodes = state.spec.nodeNames();
    const bool isOurs = isRecorded(state, u"storage"_s);
    if (!isOurs && (hasResources(state.of(nodes[0])) || hasResources(state.of(nodes[1]))))
        return checkOtherResources(state);
    if (isOurs) {
        const StageReport shared = checkSharedResources(state);
        // drbd2 is added last.
        if (hasDrbdStorage(state, 2) || shared.state != StageState::Done)
            return shared;
    }
    if (diskOf(state, nodes[0]).isEmpty() && diskOf(state, nodes[1]).isEmpty()) {
        listDisks(state, report);
        return report.withConclusion(StageState::Skipped, Message::tr("No disk entered"));
    }
    if (const std::optional<StageReport> waiting = waitingForFencingReport(state))
        return *waiting;
    if (!isOurs && (hasDrbdStorage(state, 1) || hasDrbdStorage(state, 2)))
        report.block(
            "setup.drbd.storage",
            Message::tr("A storage named drbd1 or drbd2 already exists. Remove it first."));
    checkNewStorage(state, report);
    if (mustConnectFirst(state))
        return report.withConclusion(StageState::Ready,
                                     Message::tr("DRBD resources not connected"));
    return report.withConclusion(StageState::Ready,
                                 nodesToPartition(state).isEmpty()
                                     ? Message::tr("Storage setup incomplete")
                                     : Message::tr("Storage not created"));
}

std::vector<Step> allDrbdSteps(const SetupSpec &spec)
{
    SetupState state{spec};
    for (const NodeName &node : spec.nodeNames())
        state.surveys[node].facts[u"program"_s] << u"drbdadm"_s << u"parted"_s;
    ActionPlan plan;
    if (!diskOf(state, spec.nodes[0].name).isEmpty())
        planStorage({state, {}}, plan);
    return plan.steps;
}

StageConfirmations partitionConfirmations(const SetupState &state)
{
    return diskConfirmations(state, nodesToPartition(state));
}
} // namespace

Stage drbdStage()
{
    return {.id = "storage",
            .title = Message::tr("Replicated storage"),
            .purpose
            = Message::tr("Splits an unused disk of each node into two DRBD resources, one for the "
                          "guests of each node, and shares them as LVM storage."),
            .check = checkDrbd,
            .plan = planStorage,
            .undo = nullptr,
            .allSteps = allDrbdSteps,
            .settings = {diskSetting(), drbdPolicySetting()},
            .confirmations = partitionConfirmations};
}
} // namespace Core::Pve3
