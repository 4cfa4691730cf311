// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/debian/storagestage.h"

#include "core/setup/commonsettings.h"
#include "core/setup/debian/storagesteps.h"
#include "core/setup/fencingstage.h"
#include "core/setup/hoststeps.h"
#include "core/setup/repair/volumesurvey.h"
#include "core/setup/unuseddisk.h"

#include <QRegularExpression>

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
constexpr qint64 bytesPerMebibyte = qint64(1024) * 1024;
const QList<Package> storagePackages{{"drbd-utils", "drbdadm"}, {"lvm2", "lvcreate"}};

QList<NodeName> nodesWithoutFact(const SetupState &state, const char *fact)
{
    QList<NodeName> nodes = state.spec.nodeNames();
    nodes.removeIf([&](const NodeName &node) { return state.of(node).has(fact); });
    return nodes;
}

std::vector<Step> lvmFilterSteps(const SetupState &state)
{
    std::vector<Step> steps;
    for (const NodeName &node : state.spec.nodeNames()) {
        const MachineSurvey &survey = state.of(node);
        if (survey.has("lvm-conf"))
            steps.push_back(hideGuestVolumesStep(node, survey.decoded("lvm-conf")));
    }
    return steps;
}

bool isUnderPacemaker(const SetupState &state)
{
    return !surveyedResources(state, FirstGuest(state.spec).cloneId()).isEmpty();
}

int drbdMajorOf(const MachineSurvey &survey)
{
    return survey.value("drbd-version").section(u'.', 0, 0).toInt();
}

void checkStorageNode(const SetupState &state, const SetupNode &node, StageReport &report)
{
    const MachineSurvey &survey = state.of(node.name);
    const QString &name = node.name.text();
    static const QRegularExpression plainName(uR"(\A\w[\w.-]*\z)"_s);
    if (survey.value("hostname") != name || !plainName.match(name).hasMatch())
        report.block("setup.hostname",
                     Message::tr("The host name of %1 is “%2”. DRBD and Pacemaker require the "
                                 "same name. Rename the server, or the node in the profile.",
                                 {name, survey.value("hostname")}));
    if (survey.interfaceWith(node.replicationAddress).isEmpty())
        report.block("setup.storage.link",
                     Message::tr("DRBD requires a replication link. Configure it in the Network "
                                 "stage."));
    if (drbdMajorOf(survey) == 0)
        report.block("setup.storage.module",
                     Message::tr("The kernel of %1 has no DRBD module. Install Debian's standard "
                                 "kernel.",
                                 {name}));
    else if (drbdMajorOf(survey) != drbdMajorOf(state.of(state.spec.nodes[0].name))
             && state.of(state.spec.nodes[0].name).has("drbd-version"))
        report.block("setup.storage.module",
                     Message::tr("The nodes have different major versions of DRBD."));
    if (survey.has("drbd-service"))
        report.warn("setup.storage.service",
                    Message::tr("drbd.service is enabled on %1. Disable it, because Pacemaker "
                                "starts DRBD.",
                                {name}));
    if (const auto fault = lvmConfFault(node.name, survey, "lvm-conf");
        fault && !survey.has("hides-drbd"))
        report.block("setup.storage.lvm", *fault);
}

// Setup never writes to a volume group, a volume or a resource that it did not create.
void checkOwnership(const SetupState &state, const NodeName &node, StageReport &report)
{
    const MachineSurvey &survey = state.of(node);
    const FirstGuest guest(state.spec);
    if (survey.has("group-free")
        && !survey.value("group-tags").split(u',').contains(QLatin1StringView(ownVolumeTag)))
        report.block("setup.storage.foreign",
                     Message::tr("%1 has a volume group named “binome” that setup did not create. "
                                 "Rename it.",
                                 {node.text()}));
    if ((survey.has("volume-size") && !hasVolumeTag(survey, ownVolumeTag))
        || (survey.has("resource-file") && !survey.has("resource-ours"))
        || survey.values("used-name").contains(guest.name))
        report.block("setup.storage.foreign",
                     Message::tr("%1 already has a volume or a DRBD resource named %2. Choose "
                                 "another guest name.",
                                 {node.text(), guest.name}));
    else if (survey.has("volume-size") && survey.value("volume-type") != u"drbd"
             && !hasVolumeTag(survey, unsyncedVolumeTag))
        report.block(
            "setup.storage.metadata",
            Message::tr("%1 on %2 has no DRBD metadata.", {guest.backingDevice(), node.text()}));
    if (survey.has("resource-ours") && survey.has("two-primaries") != guest.migratesLive)
        report.block("setup.storage.mode",
                     Message::tr("%1 was created with the other DRBD mode. Select that mode again.",
                                 {guest.name}));
}

// A replica that exists on one node determines the size of the other.
qint64 requestedMebibytes(const SetupState &state)
{
    for (const NodeName &node : state.spec.nodeNames()) {
        if (state.of(node).has("volume-size"))
            return state.of(node).value("volume-size").toLongLong() / bytesPerMebibyte;
    }
    return volumeMebibytes(FirstGuest(state.spec));
}

QMap<NodeName, int> replicaSectorSizes(const SetupState &state)
{
    QMap<NodeName, int> sizes;
    for (const NodeName &node : state.spec.nodeNames()) {
        const MachineSurvey &survey = state.of(node);
        sizes.insert(node,
                     survey.has("group-free")
                         ? groupSectorSize(survey, QString::fromLatin1(guestVolumeGroup))
                         : surveyedDisk(survey).sectorSize);
    }
    return sizes;
}

void checkSpace(const SetupState &state, StageReport &report)
{
    for (const NodeName &node : nodesWithoutFact(state, "volume-size")) {
        const MachineSurvey &survey = state.of(node);
        const qint64 free = survey.has("group-free")
            ? survey.value("group-free").toLongLong()
            : surveyedDisk(survey).size - 4 * bytesPerMebibyte; // for LVM's metadata
        if (free / bytesPerMebibyte < requestedMebibytes(state))
            report.block("setup.storage.space",
                         Message::tr("%1 has only %2 free. Choose a smaller guest disk.",
                                     {node.text(), Bytes{std::max<qint64>(free, 0)}}));
    }
}

// From here on Pacemaker starts and stops DRBD, and the Replication page repairs it.
StageReport checkManagedStorage(const SetupState &state, StageReport report)
{
    const FirstGuest guest(state.spec);
    for (const NodeName &node : nodesWithoutFact(state, "volume-size"))
        report.block("setup.storage.missing",
                     Message::tr("%1 does not exist on %2.", {guest.backingDevice(), node.text()}));
    if (!lvmFilterSteps(state).empty())
        return report.withConclusion(StageState::Ready, Message::tr("LVM filter missing"));
    const DrbdadmState replica = surveyedReplica(state.of(state.spec.nodes[0].name));
    if (replica.isInSync())
        return report.withConclusion(StageState::Done, Message::tr("DRBD, in sync"));
    if (replica.isResyncing())
        return report.withConclusion(StageState::Waiting, Message::tr("Resync in progress"));
    const auto isStoppedOnPurpose
        = [](const PacemakerResource &instance) { return !instance.active && !instance.failed; };
    if (std::ranges::any_of(surveyedResources(state, guest.cloneId()), isStoppedOnPurpose))
        return report.withConclusion(StageState::Waiting, Message::tr("DRBD is stopped on a node"));
    report.block("setup.storage.sync",
                 Message::tr("%1 is not in sync. See the Replication page.", {guest.name}));
    return report.withConclusion(StageState::Blocked, {});
}

StageReport checkStorage(const SetupState &state)
{
    if (!FirstGuest(state.spec).isRequested) {
        StageReport report = notRequestedReport();
        listDisks(state, report);
        return report;
    }
    if (!state.isPairUp())
        return waitingForClusterReport();
    if (!isUnderPacemaker(state) && fencingStage().check(state).state != StageState::Done)
        return {.state = StageState::Waiting, .summary = Message::tr("Requires fencing")};
    StageReport report;
    if (!isUnderPacemaker(state) && !installSteps(state, storagePackages).empty())
        return report.withConclusion(StageState::Ready, Message::tr("Packages not installed"));
    for (const SetupNode &node : state.spec.nodes) {
        checkStorageNode(state, node, report);
        checkOwnership(state, node.name, report);
    }
    if (nodesWithoutFact(state, "resource-file").isEmpty()
        && state.of(state.spec.nodes[0].name).value("resource-file")
            != state.of(state.spec.nodes[1].name).value("resource-file"))
        report.block("setup.storage.files",
                     Message::tr("%1 differs between the nodes. Copy the correct file to the "
                                 "other node.",
                                 {FirstGuest(state.spec).resourceFile()}));
    if (isUnderPacemaker(state))
        return checkManagedStorage(state, report);
    const QList<NodeName> withoutGroup = nodesWithoutFact(state, "group-free");
    checkUnusedDisks(state, withoutGroup, report);
    checkSectorSizes(replicaSectorSizes(state), report);
    if (!report.isBlocked())
        checkSpace(state, report);
    if (!withoutGroup.isEmpty())
        return report.withConclusion(StageState::Ready, Message::tr("Disks not initialized"));
    return report.withConclusion(StageState::Ready, Message::tr("DRBD setup incomplete"));
}

DrbdNumbers freeDrbdNumbers(const SetupState &state)
{
    const auto firstFree = [&state](const char *fact, int number) {
        const QStringList used = state.of(state.spec.nodes[0].name).values(fact)
            + state.of(state.spec.nodes[1].name).values(fact);
        while (used.contains(QString::number(number)))
            ++number;
        return number;
    };
    return {.majorVersion = drbdMajorOf(state.of(state.spec.nodes[0].name)),
            .minor = firstFree("used-minor", DrbdNumbers().minor),
            .port = firstFree("used-port", DrbdNumbers().port)};
}

bool needsFirstSync(const SetupState &state)
{
    return std::ranges::all_of(state.spec.nodeNames(), [&state](const NodeName &node) {
        const MachineSurvey &survey = state.of(node);
        const bool isNew = !survey.has("volume-size") || hasVolumeTag(survey, unsyncedVolumeTag);
        return isNew && surveyedReplica(survey).disk != DiskState::UpToDate;
    });
}

std::vector<Step> resourceSteps(const SetupState &state)
{
    const FirstGuest guest(state.spec);
    const QList<NodeName> nodes = state.spec.nodeNames();
    std::vector<Step> steps;
    for (const NodeName &node : nodesWithoutFact(state, "volume-size"))
        steps.push_back(createVolumeStep(node, guest, requestedMebibytes(state)));
    const QList<NodeName> withoutFile = nodesWithoutFact(state, "resource-file");
    for (const NodeName &node : withoutFile)
        steps.push_back(installCrmHandlerStep(node));
    if (withoutFile.size() == 2)
        steps.push_back(
            writeDrbdResourceStep(guestResourceFile(state.spec, freeDrbdNumbers(state)), nodes));
    else if (!withoutFile.isEmpty())
        steps.push_back(copyDrbdResourceStep(
            guest.resourceFile(), state.spec.peerOf(withoutFile[0]).name, withoutFile[0]));
    for (const NodeName &node : nodes) {
        if (state.of(node).value("volume-type") != u"drbd")
            steps.push_back(createDrbdMetadataStep(node, guest.name, guest.backingDevice()));
    }
    if (!surveyedReplica(state.of(nodes[0])).isReplicating())
        steps.push_back(connectDrbdStep(nodes, guest.name));
    if (needsFirstSync(state))
        steps.push_back(startFirstSyncStep(nodes[0], guest.name));
    steps.push_back(demoteAfterSyncStartStep(state.spec));
    steps.push_back(awaitDrbdSyncStep(nodes[0], guest.name));
    steps.push_back(createCloneStep(state.spec));
    return steps;
}

void planDisks(const SetupState &state, const QList<NodeName> &nodes, ActionPlan &plan)
{
    plan.title = Message::tr("Initialize the disks");
    confirmWithSerials(state, nodes, plan);
    for (const NodeName &node : nodes)
        plan.steps.push_back(withUnusedDiskCheck(
            state, node, createGroupStep(node, surveyedDisk(state.of(node)).device)));
}

void planStorage(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    const FirstGuest guest(state.spec);
    if (!isUnderPacemaker(state))
        plan.steps = installSteps(state, storagePackages);
    if (!plan.steps.empty())
        return;
    plan.steps = lvmFilterSteps(state);
    if (isUnderPacemaker(state))
        return;
    if (const QList<NodeName> nodes = nodesWithoutFact(state, "group-free"); !nodes.isEmpty())
        return planDisks(state, nodes, plan);
    plan.title = Message::tr("Create the replicated disk of %1", {guest.name});
    plan.changes.failoverUnpredicted = true;
    if (guest.migratesLive)
        warn(plan, "setup.storage.primaries",
             Message::tr(
                 "Both nodes will be Primary, which live migration requires. If the "
                 "replication link fails, the guest will pause, then continue on one copy."));
    append(plan.steps, resourceSteps(state));
}

void undoStorage(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    const FirstGuest guest(state.spec);
    plan.title = Message::tr("Remove the replicated disk of %1", {guest.name});
    if (!state.isPairUp())
        return block(plan, "setup.waiting", waitingForClusterReport().summary);
    if (nodesWithoutFact(state, "volume-size").size() == 2
        && nodesWithoutFact(state, "resource-ours").size() == 2)
        return;
    for (const NodeName &node : state.spec.nodeNames()) {
        const MachineSurvey &survey = state.of(node);
        const bool isUsed = (survey.has("volume-size") || survey.has("volume-type"))
            && !(hasVolumeTag(survey, emptyVolumeTag) && survey.has("volume-blank"));
        if (isUsed || (survey.has("resource-file") && !survey.has("resource-ours")))
            return block(
                plan, "setup.storage.used",
                Message::tr("The disk of %1 may contain data, so setup does not remove it.",
                            {guest.name}));
    }
    plan.confirmation = {ConfirmationKind::TypeName, guest.name, false};
    // The resource's promoted role counts as a guest.
    plan.changes.othersUnpredicted = !guest.migratesLive;
    plan.changes.failoverUnpredicted = true;
    plan.steps = removeStorageSteps(state.spec);
}

std::vector<Step> allStorageSteps(const SetupSpec &spec)
{
    if (!FirstGuest(spec).isRequested)
        return {};
    std::vector<Step> steps = installSteps({spec}, storagePackages);
    for (const SetupNode &node : spec.nodes)
        append(steps,
               {hideGuestVolumesStep(node.name, {}),
                createGroupStep(node.name, node.settings[diskSetting()])});
    append(steps, resourceSteps({spec}));
    return steps;
}

StageConfirmations storageConfirmations(const SetupState &state)
{
    if (isUnderPacemaker(state))
        return {};
    return diskConfirmations(state, nodesWithoutFact(state, "group-free"));
}
} // namespace

Stage debianStorageStage()
{
    return {.id = "storage",
            .title = Message::tr("Replicated storage"),
            .purpose = Message::tr("Creates a volume group on an unused disk of each node, and "
                                   "a DRBD resource for the first guest."),
            .check = checkStorage,
            .plan = planStorage,
            .undo = undoStorage,
            .allSteps = allStorageSteps,
            .settings = {diskSetting(), guestNameSetting(), guestDiskSetting(), primariesSetting()},
            .confirmations = storageConfirmations};
}
} // namespace Core
