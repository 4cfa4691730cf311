// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve3/linkstage.h"

#include "core/setup/networkstage.h"
#include "core/setup/setupsteps.h"

#include <QHostAddress>
#include <QRegularExpression>

namespace Core::Pve3
{
using namespace Qt::StringLiterals;

namespace
{
QString interfacesOf(const SetupState &state, const SetupNode &node)
{
    return QString::fromUtf8(state.of(node.name).decoded("interfaces"));
}

bool needsSaving(const SetupState &state, const SetupNode &node)
{
    const QRegularExpression address(uR"(^\s*address\s+%1(/\d+)?\s*$)"_s.arg(
                                         QRegularExpression::escape(node.replicationAddress)),
                                     QRegularExpression::MultilineOption);
    return !node.replicationInterface.isEmpty() && !interfacesOf(state, node).contains(address);
}

// Proxmox VE lists each unused interface as "manual", with no options.
QString withoutPlaceholder(QString interfaces, const SetupNode &node)
{
    const QString name = QRegularExpression::escape(node.replicationInterface);
    return interfaces.remove(QRegularExpression(
        uR"(^(auto %1\n)?iface %1 inet manual[ \t]*(\n(?=\n|auto |iface )|\n?\z))"_s.arg(name),
        QRegularExpression::MultilineOption));
}

// The web interface of Proxmox VE 3 drops "source" lines, so the address goes into the main file.
Step saveLinkStep(const SetupState &state, const SetupNode &node)
{
    const QString before = interfacesOf(state, node);
    const QString netmask = QHostAddress(~quint32(0) << (32 - node.replicationPrefix)).toString();
    const QString after = withoutPlaceholder(before, node)
        + u"\nauto %1\niface %1 inet static\n\taddress %2\n\tnetmask %3\n"_s.arg(
            node.replicationInterface, node.replicationAddress, netmask);
    return writeStep({node.name, u"/etc/network/interfaces"_s, after.toUtf8()}, before.toUtf8());
}

// With this, the common stage only checks and tests the links, and saves nothing.
SetupState withSavedLinks(SetupState state)
{
    for (const NodeName &node : state.spec.nodeNames())
        state.surveys[node].facts[u"replication-saved"_s] = QStringList{u"yes"_s};
    return state;
}

StageReport checkLinks(const SetupState &state)
{
    if (!state.spec.hasReplicationLink() && state.isConfigured(state.spec.nodes[0].name))
        return StageReport().concluded(StageState::Done, Message::tr("Existing network"));
    StageReport report = networkStage().check(withSavedLinks(state));
    for (const SetupNode &node : state.spec.nodes) {
        if (!needsSaving(state, node))
            continue;
        const QRegularExpression mentioned(
            uR"(^[^#\n]*\s%1(\s|$))"_s.arg(QRegularExpression::escape(node.replicationInterface)),
            QRegularExpression::MultilineOption);
        const QString interfaces = interfacesOf(state, node);
        if (interfaces.isEmpty() || withoutPlaceholder(interfaces, node).contains(mentioned))
            report.block(
                "setup.interface.configured",
                Message::tr("/etc/network/interfaces on %1 is unreadable or already uses %2. "
                            "Choose another interface, or configure it by hand.",
                            {node.name.text(), node.replicationInterface}));
        report = report.concluded(StageState::Ready, Message::tr("Replication link to configure"));
    }
    return report;
}

void planLinks(const StageRequest &request, ActionPlan &plan)
{
    networkStage().plan({withSavedLinks(request.state), request.snapshot}, plan);
    for (const SetupNode &node : request.state.spec.nodes) {
        if (needsSaving(request.state, node))
            plan.steps.push_back(saveLinkStep(request.state, node));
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
            .undo = nullptr,
            .allSteps = allLinkSteps};
}
} // namespace Core::Pve3
