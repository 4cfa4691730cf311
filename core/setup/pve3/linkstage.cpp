// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve3/linkstage.h"

#include "core/setup/interfacefiles.h"
#include "core/setup/networkstage.h"
#include "core/setup/pve3/records.h"
#include "core/setup/setupsteps.h"

#include <QHostAddress>
#include <QRegularExpression>

namespace Core::Pve3
{
using namespace Qt::StringLiterals;

namespace
{
QString interfacesFileOf(const SetupState &state, const SetupNode &node)
{
    return QString::fromUtf8(state.of(node.name).decoded("interfaces"));
}

QString linkRecord(const SetupNode &node)
{
    return node.replicationInterface + u' ' + node.replicationAddress;
}

bool needsSaving(const SetupState &state, const SetupNode &node)
{
    const QRegularExpression address(uR"(^\s*address\s+%1(/\d+)?\s*$)"_s.arg(
                                         QRegularExpression::escape(node.replicationAddress)),
                                     QRegularExpression::MultilineOption);
    return !node.replicationInterface.isEmpty() && !interfacesFileOf(state, node).contains(address);
}

// Proxmox VE lists each unused interface as "manual", with no options.
QString withoutManualStanza(QString interfaces, const SetupNode &node)
{
    const QString name = QRegularExpression::escape(node.replicationInterface);
    return interfaces.remove(QRegularExpression(
        uR"(^(auto %1\n)?iface %1 inet manual[ \t]*(\n(?=\n|auto |iface )|\n?\z))"_s.arg(name),
        QRegularExpression::MultilineOption));
}

// The web interface of Proxmox VE 3 drops "source" lines, so the address goes into the main file.
Step saveLinkStep(const SetupState &state, const SetupNode &node)
{
    const QString before = interfacesFileOf(state, node);
    const QString netmask = QHostAddress(~quint32(0) << (32 - node.replicationPrefix)).toString();
    const QString after = withoutManualStanza(before, node)
        + u"\nauto %1\niface %1 inet static\n\taddress %2\n\tnetmask %3\n"_s.arg(
            node.replicationInterface, node.replicationAddress, netmask);
    return writeStep({node.name, u"/etc/network/interfaces"_s, after.toUtf8()}, before.toUtf8());
}

// Given this state, the common stage only checks and tests the links, and saves nothing.
SetupState withSavedLinks(SetupState state)
{
    for (const NodeName &node : state.spec.nodeNames())
        state.surveys[node].facts[u"replication-saved"_s] = QStringList{u"yes"_s};
    return state;
}

StageReport checkLinks(const SetupState &state)
{
    if (!state.spec.hasReplicationLink() && state.isConfigured(state.spec.nodes[0].name))
        return StageReport().withConclusion(StageState::Done, Message::tr("Existing network"));
    StageReport report = networkStage().check(withSavedLinks(state));
    for (const SetupNode &node : state.spec.nodes) {
        if (!needsSaving(state, node))
            continue;
        const QRegularExpression mentioned(
            uR"(^[^#\n]*\s%1(\s|$))"_s.arg(QRegularExpression::escape(node.replicationInterface)),
            QRegularExpression::MultilineOption);
        const QString interfaces = interfacesFileOf(state, node);
        if (interfaces.isEmpty() || withoutManualStanza(interfaces, node).contains(mentioned))
            report.block(
                "setup.interface.configured",
                Message::tr("/etc/network/interfaces on %1 is unreadable or already uses %2. "
                            "Choose another interface, or configure it by hand.",
                            {node.name.text(), node.replicationInterface}));
        else
            InterfaceFiles(state, node.name, node.replicationInterface).checkAcceptsAddress(report);
        if (state.of(node.name).has("interfaces-pending"))
            report.block(
                "setup.interface.pending",
                Message::tr("%1 has pending network changes, which would replace the address at "
                            "the next boot. Apply or revert them in Proxmox VE first.",
                            {node.name.text()}));
        report = report.withConclusion(StageState::Ready, Message::tr("Replication link missing"));
    }
    return report;
}

void planLinks(const StageRequest &request, ActionPlan &plan)
{
    networkStage().plan({withSavedLinks(request.state), request.snapshot}, plan);
    for (const SetupNode &node : request.state.spec.nodes) {
        if (!needsSaving(request.state, node))
            continue;
        plan.steps.push_back(recordStep(Message::tr("Mark this stage as started"), {node.name},
                                        u"link"_s, linkRecord(node)));
        plan.steps.push_back(saveLinkStep(request.state, node));
    }
}

// Does not match a section to which options were added.
QRegularExpression savedStanzaPattern(const SetupNode &node)
{
    return QRegularExpression(
        uR"(^auto %1\niface %1 inet static\n\s+address\s+%2\n\s+netmask\s+\S+\n(?=\s*(\z|^auto |^iface )))"_s
            .arg(QRegularExpression::escape(node.replicationInterface),
                 QRegularExpression::escape(node.replicationAddress)),
        QRegularExpression::MultilineOption);
}

void addLinkRemoval(const SetupState &state, const SetupNode &node, ActionPlan &plan)
{
    const QString before = interfacesFileOf(state, node);
    const QString after = QString(before).replace(
        savedStanzaPattern(node), u"iface %1 inet manual\n"_s.arg(node.replicationInterface));
    if (after != before)
        plan.steps.push_back(
            writeStep({node.name, u"/etc/network/interfaces"_s, after.toUtf8()}, before.toUtf8()));
    else if (!needsSaving(state, node))
        block(plan, "setup.interface.edited",
              Message::tr("The settings of %2 on %1 were edited after setup. Remove them manually.",
                          {node.name.text(), node.replicationInterface}));
    const QString address = u"%1/%2"_s.arg(node.replicationAddress).arg(node.replicationPrefix);
    if (state.of(node.name).interfaceWith(node.replicationAddress) == node.replicationInterface)
        plan.steps.push_back(stepWithStateTests(
            {.title = Message::tr("Remove the address from %1", {node.name.text()}),
             .copies = CopyEffects::none()},
            {{node.name,
              commandLine({u"ip"_s, u"address"_s, u"del"_s, address, u"dev"_s,
                           node.replicationInterface})}},
            {{node.name, visibleScript(R"(! ip -o address | grep -F " $1 ")", {address}),
              Message::tr("%1 still has the address.", {node.name.text()})}}));
    plan.steps.push_back(deleteRecordStep({node.name}, u"link"_s));
}

void undoLinks(const StageRequest &request, ActionPlan &plan)
{
    const SetupState &state = request.state;
    plan.title = Message::tr("Remove the replication link");
    for (const SetupNode &node : state.spec.nodes) {
        if (readNodeRecord(state, node.name, u"link"_s) == linkRecord(node))
            addLinkRemoval(state, node, plan);
    }
    for (const SetupNode &node : plan.steps.empty() ? QList<SetupNode>() : state.spec.nodes) {
        const MachineSurvey &survey = state.of(node.name);
        const QByteArray conf = survey.decoded("cluster-conf");
        if (survey.has("drbd-files") || survey.has("unmanaged-data") || conf.contains("<altname")
            || survey.value("own-address").split(u' ').contains(node.replicationAddress))
            block(plan, "setup.link.used",
                  Message::tr("corosync, DRBD or a guest on %1 may be using this link.",
                              {node.name.text()}));
    }
}

std::vector<Step> allLinkSteps(const SetupSpec &spec)
{
    ActionPlan plan;
    planLinks({{spec}, {}}, plan);
    return plan.steps;
}
} // namespace

Stage linkStage()
{
    return {.id = "network",
            .title = Message::tr("Network"),
            .purpose
            = Message::tr("Checks the cluster link and configures the link for DRBD, usually "
                          "a direct cable."),
            .check = checkLinks,
            .plan = planLinks,
            .undo = undoLinks,
            .allSteps = allLinkSteps};
}
} // namespace Core::Pve3
