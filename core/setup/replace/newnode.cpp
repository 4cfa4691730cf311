// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/replace/newnode.h"

#include "core/clusterconf/corosyncfacts.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/nodehold.h"
#include "core/setup/fencingstage.h"
#include "core/setup/repair/volumesurvey.h"
#include "core/setup/standbyjoin.h"

#include <QHostAddress>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
const QList<Package> packagesOfANode{{"corosync", "corosync-quorumtool"},
                                     {"corosync-qdevice", "corosync-qdevice-net-certutil"},
                                     {"pacemaker", "pacemakerd"},
                                     {"pacemaker-cli-utils", "crm_mon"},
                                     {"resource-agents", "pacemakerd"},
                                     {"smartmontools", "smartctl"},
                                     {"drbd-utils", "drbdadm"},
                                     {"lvm2", "lvcreate"},
                                     {"libvirt-daemon-system", "libvirtd"},
                                     {"libvirt-clients", "virsh"},
                                     {"qemu-system-x86", "qemu-system-x86_64"},
                                     {"qemu-utils", "qemu-img"}};

bool runsResources(const MachineSurvey &survey)
{
    return survey.crmMon && !std::ranges::all_of(survey.crmMon->resources, isFenceDevice);
}

void checkSurvivor(const NewNode &node, StageReport &report)
{
    const QList<Argument> names{node.survivor.text(), node.name.text()};
    const std::optional<CorosyncQuorum> &quorum = node.source().quorum;
    if (!quorum || !quorum->quorate)
        return report.block("setup.replace.quorum",
                            Message::tr("%1 has no quorum. Restore it first.", names.first(1)));
    const PacemakerStatus status = node.status();
    const PacemakerNode *old = firstWith(status.nodes, &PacemakerNode::name, node.name);
    if (!node.state.isConfigured(node.name) && quorum->nodes.size() > 1)
        report.block("setup.replace.old",
                     Message::tr("%1 still has a member named %2, so the old machine is running. "
                                 "Power it off, and make sure that it cannot boot again.",
                                 names));
    else if (old && old->unclean)
        report.block("setup.replace.fencing",
                     Message::tr("%1 is waiting for the old %2 to be fenced. Make sure that it is "
                                 "off, then confirm that it is off.",
                                 names));
    for (const SurveyedVolume &volume : surveyedVolumes(node.source())) {
        if (volume.state.disk != DiskState::UpToDate)
            report.block("setup.replace.source",
                         Message::tr("%1 has no proven good copy of %2, so it cannot be the "
                                     "source. See the Replication page",
                                     {node.survivor.text(), volume.target}));
    }
}

void checkNewSystem(const NewNode &node, StageReport &report)
{
    const MachineSurvey &survey = node.survey();
    const QString &name = node.name.text();
    if (survey.value("system") != node.source().value("system"))
        report.block("setup.replace.release",
                     Message::tr("%1 runs %2, and %3 runs %4. Install the same release.",
                                 {name, survey.value("system"), node.survivor.text(),
                                  node.source().value("system")}));
    if (node.state.isConfigured(node.name))
        return;
    if (!survey.corosyncConf.isEmpty() && !isDebianDefault(survey.corosyncConf))
        report.block(
            "setup.cluster.other",
            Message::tr("%1 belongs to another cluster, “%2”. Remove it from that cluster first.",
                        {name,
                         CorosyncText(QString::fromUtf8(survey.corosyncConf))
                             .value(u"totem.cluster_name")}));
    // A node with a missing link address would start corosync without that link, or not at all.
    const CorosyncText conf(QString::fromUtf8(node.source().corosyncConf));
    const SetupNode &planned = node.state.spec.node(node.name);
    for (const NodelistEntry &entry : nodelistOf(conf)) {
        for (const int link : entry.links.keys()) {
            const QString address = entry.address(link);
            const bool isCreated
                = address == planned.replicationAddress && !planned.replicationInterface.isEmpty();
            if (entry.name == name && !QHostAddress(address).isNull() && !isCreated
                && survey.interfaceWith(address).isEmpty())
                report.block("setup.replication.missing",
                             Message::tr("No interface of %1 has the address %2. Enter the "
                                         "interface to configure, or correct the address.",
                                         {name, address}));
        }
    }
}
} // namespace

bool NewNode::isInStandby() const
{
    const PacemakerStatus reported = status();
    const PacemakerNode *member = firstWith(reported.nodes, &PacemakerNode::name, name);
    return member && member->standby;
}

bool NewNode::usesQdevice() const
{
    const CorosyncText conf(QString::fromUtf8(source().corosyncConf));
    return !conf.value(u"quorum.device.net.host").isEmpty();
}

QList<Package> NewNode::missingPackages() const
{
    QList<Package> required = packagesOfANode + fencePackages(survey());
    required.removeIf(
        [this](const Package &package) { return !source().hasProgram(package.program); });
    return Core::missingPackages(survey(), required);
}

QList<SharedFile> NewNode::missingFiles() const
{
    QList<SharedFile> files;
    for (const QString &line : source().values("shared-file")) {
        // The QDevice daemon changes its database, so an existing one is not compared.
        const bool isInUse = line.contains(u"/nssdb/") && survey().has("qdevice-certificate")
            && survey().value("qdevice-ca") == source().value("qdevice-ca");
        if (!isInUse && !survey().values("shared-file").contains(line))
            files.append({.path = line.section(u' ', 2), .mode = line.section(u' ', 1, 1)});
    }
    return files;
}

QStringList NewNode::missingNeeds() const
{
    QStringList missing = source().values("resource-need");
    missing.removeIf(
        [this](const QString &need) { return survey().values("resource-need").contains(need); });
    missing << survey().values("resource-lack");
    missing.removeDuplicates();
    return missing;
}

NewNode newNodeOf(const SetupState &state)
{
    for (const NodeName &name : state.spec.nodeNames()) {
        const NewNode node{state, name, state.spec.peerOf(name).name};
        if (!state.isConfigured(node.survivor) || !runsResources(node.source()))
            continue;
        const bool isBlank = state.surveys.contains(name)
            && (!state.isConfigured(name) || nodeJoiningInStandby(state) == name);
        const bool isAbsent = !state.surveys.contains(name)
            && node.source().quorum.value_or(CorosyncQuorum()).nodes.size() < 2;
        if (isBlank || isAbsent || holdOf(name, node.status()) == NodeHold::NewSystem)
            return node;
    }
    return {state, {}};
}

StageReport absentNodeReport(const NewNode &node)
{
    StageReport report;
    report.note("setup.replace.absent",
                Message::tr("If %1 was reinstalled, read its fingerprint on its own console with "
                            "“ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub”, and enter it as "
                            "its new host key. If it kept its system, use Restore redundancy.",
                            {node.name.text()}));
    return report.withConclusion(StageState::Waiting,
                                 Message::tr("%1 is unreachable", {node.name.text()}));
}

void confirmOldSystemIsGone(const NewNode &node, ActionPlan &plan)
{
    const QString &name = node.name.text();
    plan.confirmation = {ConfirmationKind::TypeName, name, false};
    warn(plan, "setup.replace.keys",
         Message::tr("The old system of %1 holds valid cluster keys. Make sure that it cannot boot "
                     "again, and keep its data disks.",
                     {name}));
}

void checkReplacementIsSafe(const NewNode &node, StageReport &report)
{
    checkSurvivor(node, report);
    checkNewSystem(node, report);
}
} // namespace Core
