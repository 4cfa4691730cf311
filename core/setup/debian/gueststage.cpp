// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/debian/gueststage.h"

#include "core/setup/commonsettings.h"
#include "core/setup/debian/gueststeps.h"
#include "core/setup/debian/storagestage.h"
#include "core/setup/debian/storagesteps.h"
#include "core/setup/hoststeps.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
const QList<Package> guestPackages{{"libvirt-daemon-system", "libvirtd"},
                                   {"libvirt-clients", "virsh"},
                                   {"qemu-system-x86", "qemu-system-x86_64"},
                                   {"qemu-utils", "qemu-img"}};

bool needsImageCopy(const SetupState &state)
{
    const FirstGuest guest(state.spec);
    return !guest.image.isEmpty() && !isInstallationImage(guest)
        && std::ranges::all_of(state.spec.nodeNames(), [&state](const NodeName &node) {
               return hasVolumeTag(state.of(node), emptyVolumeTag);
           });
}

// A Primary node that has the image; empty if there is none.
NodeName imageCopyNode(const SetupState &state)
{
    for (const NodeName &node : state.spec.nodeNames()) {
        if (state.of(node).has("image-size")
            && surveyedReplica(state.of(node)).role == Role::Primary)
            return node;
    }
    return {};
}

void checkImageCopy(const SetupState &state, StageReport &report)
{
    const FirstGuest guest(state.spec);
    const NodeName node = imageCopyNode(state);
    if (node.isEmpty())
        report.block("setup.guest.image",
                     Message::tr("%1 was not found on a node where DRBD is Primary. Copy it there.",
                                 {guest.image}));
    else if (!state.of(node).has("volume-blank") && !hasVolumeTag(state.of(node), copyingVolumeTag))
        report.block("setup.guest.used",
                     Message::tr("The disk of %1 already contains data. Clear the image setting "
                                 "to start the guest from that data.",
                                 {guest.name}));
}

void checkGuestHost(const SetupState &state, const NodeName &node, StageReport &report)
{
    const FirstGuest guest(state.spec);
    const MachineSurvey &survey = state.of(node);
    if (survey.has("domain-defined") || survey.values("running-domain").contains(guest.name))
        report.block(
            "setup.guest.foreign",
            Message::tr("libvirt on %1 already has a guest named %2.", {node.text(), guest.name}));
    if (!guest.bridge.isEmpty() && !survey.has("bridge"))
        report.block("setup.guest.bridge",
                     Message::tr("%1 has no bridge named %2. Create it on both nodes.",
                                 {node.text(), guest.bridge}));
    if (isInstallationImage(guest) && !survey.has("image-size"))
        report.block("setup.guest.image",
                     Message::tr("%1 does not exist on %2.", {guest.image, node.text()}));
    if (survey.value("memory-kib").toLongLong() / 1024 <= guest.memoryMebibytes)
        report.block("setup.guest.memory",
                     Message::tr("%1 does not have enough memory for this guest.", {node.text()}));
    if (!survey.has("kvm"))
        report.warn("setup.guest.kvm",
                    Message::tr("%1 has no hardware virtualization, so the guest will be very "
                                "slow. Enable it in the firmware.",
                                {node.text()}));
}

void checkDomainFiles(const SetupState &state, StageReport &report)
{
    const QString path = FirstGuest(state.spec).domainFile();
    QStringList checksums;
    for (const NodeName &node : state.spec.nodeNames()) {
        if (state.of(node).has("domain-file"))
            checksums << state.of(node).value("domain-file");
        else
            report.block("setup.guest.files",
                         Message::tr("%1 does not exist on %2.", {path, node.text()}));
    }
    if (checksums.size() == 2 && checksums[0] != checksums[1])
        report.block("setup.guest.files",
                     Message::tr("%1 differs between the nodes. Copy the correct file to the "
                                 "other node.",
                                 {path}));
}

StageReport checkManagedGuest(const SetupState &state)
{
    StageReport report;
    const FirstGuest guest(state.spec);
    const MachineSurvey &first = state.of(state.spec.nodes[0].name);
    if (first.value("guest-config") != guest.domainFile())
        report.block("setup.guest.foreign",
                     Message::tr("Pacemaker already has a resource named %1. Choose another "
                                 "guest name.",
                                 {guest.name}));
    else
        checkDomainFiles(state, report);
    if (const NodeName host = hostOfGuest(state); !host.isEmpty())
        return report.withConclusion(StageState::Done,
                                     Message::tr("%1 runs on %2", {guest.name, host.text()}));
    return report.withConclusion(StageState::Waiting,
                                 Message::tr("%1 is not running", {guest.name}));
}

StageReport checkGuest(const SetupState &state)
{
    const FirstGuest guest(state.spec);
    if (!guest.isRequested)
        return notRequestedReport();
    if (!state.isPairUp())
        return waitingForClusterReport();
    if (!surveyedResources(state, guest.name).isEmpty())
        return checkManagedGuest(state);
    if (debianStorageStage().check(state).state != StageState::Done)
        return {.state = StageState::Waiting,
                .summary = Message::tr("Requires replicated storage")};
    StageReport report;
    if (!guest.image.isEmpty() && !guest.image.startsWith(u'/'))
        report.block("setup.guest.image", Message::tr("Enter the full path of the image."));
    else if (needsImageCopy(state))
        checkImageCopy(state, report);
    for (const NodeName &node : state.spec.nodeNames()) {
        checkGuestHost(state, node, report);
        if (guest.image.isEmpty() && hasVolumeTag(state.of(node), copyingVolumeTag))
            report.warn(
                "setup.guest.partial",
                Message::tr("The disk of %1 holds an incomplete copy of an image.", {guest.name}));
    }
    if (guest.bridge.isEmpty())
        report.warn("setup.guest.network",
                    Message::tr("Without a bridge, the guest has no network interface."));
    if (guest.image.isEmpty() && state.of(state.spec.nodes[0].name).has("volume-blank"))
        report.warn("setup.guest.blank",
                    Message::tr("Without an image, the guest has no operating system to boot."));
    return report.withConclusion(StageState::Ready, Message::tr("Guest not created"));
}

std::vector<Step> guestSteps(const SetupState &state, const NodeName &copier)
{
    const FirstGuest guest(state.spec);
    std::vector<Step> steps = installSteps(state, guestPackages);
    for (const NodeName &node : state.spec.nodeNames())
        steps.push_back(disableLibvirtGuestsStep(node));
    steps.push_back(startLibvirtStep(state.spec.nodeNames()));
    for (const NodeName &node : state.spec.nodeNames())
        steps.push_back(writeStep({node, guest.domainFile(), domainXml(state)}, {}));
    if (!copier.isEmpty())
        steps.push_back(copyImageStep(copier, guest, drbdDeviceOf(state.of(copier))));
    steps.push_back(markDiskUsedStep(state.spec));
    steps.push_back(createDomainResourceStep(state.spec));
    return steps;
}

void planGuest(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    const FirstGuest guest(state.spec);
    plan.title = Message::tr("Create the guest %1", {guest.name});
    plan.changes.guests.insert(idFromGuestName(guest.name),
                               {.kind = GuestChangeKind::Starts, .name = guest.name});
    plan.changes.failoverUnpredicted = true;
    if (needsImageCopy(state))
        plan.confirmation = {ConfirmationKind::TypeName, guest.name, false};
    plan.steps = guestSteps(state, needsImageCopy(state) ? imageCopyNode(state) : NodeName());
}

// The domain definition is kept as a backup file, because the user may have edited it.
void undoGuest(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    const FirstGuest guest(state.spec);
    plan.title = Message::tr("Remove the guest %1", {guest.name});
    if (!state.isPairUp())
        return block(plan, "setup.waiting", waitingForClusterReport().summary);
    if (state.of(state.spec.nodes[0].name).value("guest-config") != guest.domainFile())
        return;
    note(plan, "setup.guest.disk", Message::tr("The guest's disk and its data are kept."));
    plan.confirmation = {ConfirmationKind::TypeName, guest.name, false};
    plan.changes.guests.insert(
        idFromGuestName(guest.name),
        {.kind = GuestChangeKind::Stops, .name = guest.name, .uncertain = true});
    plan.changes.failoverUnpredicted = true;
    plan.steps.push_back(deleteResourceStep(state.spec.nodes[0].name, guest.name));
    const QStringList file{guest.domainFile()};
    for (const NodeName &node : state.spec.nodeNames())
        plan.steps.push_back(stepWithStateTests(
            {.title = Message::tr("Remove %1 from %2", {guest.domainFile(), node.text()}),
             .copies = CopyEffects::none()},
            {{node,
              visibleScript(R"([ ! -e "$1" ] || mv --backup=numbered "$1" "$1.removed")", file)}},
            {{node, visibleScript(R"([ ! -e "$1" ])", file),
              Message::tr("%1 still exists on %2.", {guest.domainFile(), node.text()})}}));
}

std::vector<Step> allGuestSteps(const SetupSpec &spec)
{
    const FirstGuest guest(spec);
    if (!guest.isRequested)
        return {};
    const bool copies = !guest.image.isEmpty() && !isInstallationImage(guest);
    return guestSteps({spec}, copies ? spec.nodes[0].name : NodeName());
}

StageConfirmations guestConfirmations(const SetupState &state)
{
    const FirstGuest guest(state.spec);
    const auto isUsed = [&state](const NodeName &node) {
        return state.of(node).has("volume-size") && !hasVolumeTag(state.of(node), emptyVolumeTag);
    };
    if (guest.image.isEmpty() || isInstallationImage(guest)
        || std::ranges::any_of(state.spec.nodeNames(), isUsed))
        return {};
    return {{guest.name}};
}
} // namespace

Stage debianGuestStage()
{
    return {
        .id = "guest",
        .title = Message::tr("First guest"),
        .purpose = Message::tr(
            "Creates a libvirt guest on the replicated disk and adds it as a Pacemaker resource."),
        .check = checkGuest,
        .plan = planGuest,
        .undo = undoGuest,
        .allSteps = allGuestSteps,
        .settings = {guestMemorySetting(), guestBridgeSetting(), guestImageSetting()},
        .confirmations = guestConfirmations};
}
} // namespace Core
