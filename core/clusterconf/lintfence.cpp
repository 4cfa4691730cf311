// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/lintfence.h"

#include "core/clusterconf/fenceagents.h"

#include <QHash>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
void checkDeviceReference(LintSheet &sheet, int use)
{
    const QString name = sheet.nameOf(use);
    if (!name.isEmpty() && sheet.deviceNamed(name) < 0)
        sheet.addIssue("C04", Severity::Blocker, sheet.place(use, u"name"), "fenced(8)",
                       Message::tr("fence device “%1” is not defined", {name}),
                       Message::tr("the method fails, and the configuration does not validate"));
}

// A method without devices is not counted, because it cannot succeed.
void checkNodeHasFencing(LintSheet &sheet, int node)
{
    bool usable = false;
    for (const int method : sheet.methodsOf(node)) {
        const QList<int> uses = sheet.deviceUsesOfMethod(method);
        for (const int use : uses)
            checkDeviceReference(sheet, use);
        usable = usable || std::any_of(uses.begin(), uses.end(), [&](int use) {
                     return sheet.deviceOf(use) >= 0;
                 });
        if (uses.isEmpty())
            sheet.addIssue("C04", Severity::Error, sheet.place(method), "fenced(8)",
                           Message::tr("the method “%1” has no device", {sheet.nameOf(method)}),
                           Message::tr("the method always fails"));
    }
    if (!usable)
        sheet.addIssue("C04", Severity::Blocker, sheet.place(node), "fenced(8)",
                       Message::tr("%1 cannot be fenced: no method uses a defined device",
                                   {sheet.nameOf(node)}),
                       Message::tr("if this node fails, fenced retries indefinitely, and no guest "
                                   "fails over until you run fence_ack_manual"));
}

void addDistinctFenceAgents(const LintSheet &sheet, int method, QStringList &domains)
{
    for (const int use : sheet.deviceUsesOfMethod(method)) {
        const int device = sheet.deviceOf(use);
        if (device < 0)
            continue;
        if (const QString agent = sheet.at(device).value(u"agent"); !domains.contains(agent))
            domains << agent;
    }
}

// The failure that would disable a node's only fence method.
Message singleMethodRisk(const QString &agent)
{
    if (isBmcAgent(agent))
        return Message::tr("if the server loses power, so does its BMC: fencing fails and the "
                           "guests stay down; add a switched PDU as a second method");
    if (isOutletAgent(agent))
        return Message::tr("if the PDU or its network fails, fencing fails and the guests stay "
                           "down; add the server's BMC as a second method");
    return Message::tr("if this device fails, fencing fails and the guests stay down until an "
                       "administrator intervenes");
}

void checkSecondMethod(LintSheet &sheet, int node)
{
    QStringList domains; // stays short, so a list is enough
    for (const int method : sheet.methodsOf(node))
        addDistinctFenceAgents(sheet, method, domains);
    if (domains.size() == 1)
        sheet.addIssue("C05", Severity::Warning, sheet.place(sheet.methodsOf(node).first()),
                       "fenced(8)",
                       Message::tr("%1 has no fallback fence method: it depends on %2",
                                   {sheet.nameOf(node), domains.first()}),
                       singleMethodRisk(domains.first()));
}

// The schema on the nodes accepts any name; fenced fails only when it has to fence.
void checkAgentName(LintSheet &sheet, int device)
{
    const QString agent = sheet.at(device).value(u"agent");
    if (!agent.isEmpty() && !isPackagedAgent(agent))
        sheet.addIssue(
            "fence.agent", Severity::Note, sheet.place(device, u"agent"), "fence-agents 4.0",
            Message::tr("fence agent “%1” is not provided by any package", {agent}),
            Message::tr("it must be installed in /usr/sbin on each node, or fencing fails"));
}

void checkAgents(LintSheet &sheet)
{
    for (const int device : sheet.devices) {
        checkAgentName(sheet, device);
        if (const ConfAttribute *address = sheet.at(device).attribute(u"ipaddr");
            address && address->value.isEmpty() && !sheet.usesOfDevice(device).isEmpty())
            sheet.addIssue("C04", Severity::Error, address->range, "fenced(8)",
                           Message::tr("fence device “%1” has no address", {sheet.nameOf(device)}),
                           Message::tr("the method always fails"));
        if (sheet.at(device).value(u"agent") == u"fence_manual")
            sheet.addIssue(
                "C06", Severity::Error, sheet.place(device, u"agent"), "fence_ack_manual(8)",
                Message::tr("fence_manual does not fence the node"),
                Message::tr("it waits for manual confirmation, and was removed in cluster 3"));
    }
    for (int i = 0; i < sheet.document.elements().size(); ++i) {
        const ConfElement &element = sheet.at(i);
        const bool device = element.name == u"device" || element.name == u"fencedevice";
        if (device && element.value(u"method") == u"cycle")
            sheet.addIssue(
                "C06", Severity::Error, sheet.place(i, u"method"), "fence_ipmilan(8)",
                Message::tr("method “cycle” may report success before the node is off"),
                Message::tr("guests can start on the other node while the fenced node is "
                            "still writing; “onoff” verifies that the node is off"),
                sheet.setting(i, u"method"_s, u"onoff"_s));
    }
}

// --- fence race between two nodes (C07) ---

int firstFenceDeviceUse(const LintSheet &sheet, int node)
{
    const QList<int> methods = sheet.methodsOf(node);
    return methods.isEmpty() ? -1 : sheet.deviceUsesOfMethod(methods.first()).value(0, -1);
}

int fenceDelayOf(const LintSheet &sheet, int node)
{
    const int use = firstFenceDeviceUse(sheet, node);
    return use < 0 ? 0 : leadingNumber(sheet.deviceValue(use, u"delay")).value_or(0);
}

// A delay on a node's fence device protects that node. Set on <device> if <fencedevice> has none.
Fix fenceDelayFix(const LintSheet &sheet, int node)
{
    const int use = firstFenceDeviceUse(sheet, node);
    const int device = sheet.deviceOf(use);
    const bool onDevice = device >= 0 && sheet.at(device).attribute(u"delay");
    return {Message::tr("protect %1 with a 15 s fence delay", {sheet.nameOf(node)}),
            {setAttribute(sheet.document, onDevice ? device : use, u"delay"_s, u"15"_s)}};
}

bool hasRunningGuests(const LintSheet &sheet, int node)
{
    return sheet.context.holders.contains(NodeName(sheet.nameOf(node)));
}

void checkFenceRace(LintSheet &sheet)
{
    if (sheet.nodes.size() != 2 || firstFenceDeviceUse(sheet, sheet.nodes[0]) < 0
        || firstFenceDeviceUse(sheet, sheet.nodes[1]) < 0)
        return;
    const int delays[] = {fenceDelayOf(sheet, sheet.nodes[0]), fenceDelayOf(sheet, sheet.nodes[1])};
    const int only
        = hasRunningGuests(sheet, sheet.nodes[0]) ? 0 : 1; // used if only one node has guests
    const bool onlyOneHasGuests
        = hasRunningGuests(sheet, sheet.nodes[0]) != hasRunningGuests(sheet, sheet.nodes[1]);
    const QString first = sheet.nameOf(sheet.nodes[0]);
    const QString second = sheet.nameOf(sheet.nodes[1]);
    if (delays[0] == delays[1])
        sheet.addIssue(
            "C07", Severity::Warning, sheet.place(firstFenceDeviceUse(sheet, sheet.nodes[0])),
            "fenced(8)",
            Message::tr("%1 and %2 have the same fence delay, or none", {first, second}),
            Message::tr("if only the cluster network fails, the nodes may power each other "
                        "off at the same time (fence race)"),
            fenceDelayFix(sheet, sheet.nodes[onlyOneHasGuests ? only : 0]));
    else if (onlyOneHasGuests && delays[only] < delays[1 - only])
        sheet.addIssue(
            "C07", Severity::Warning,
            sheet.place(firstFenceDeviceUse(sheet, sheet.nodes[1 - only])), "fenced(8)",
            Message::tr("the delay protects %1, but the guests run on %2",
                        {only == 0 ? second : first, only == 0 ? first : second}),
            Message::tr(
                "after a network split, the node running the guests is the one that gets fenced"));
}

// --- devices ---

void checkSharedBmc(LintSheet &sheet)
{
    QHash<QString, int> users; // the first node that each BMC fences
    for (const int node : sheet.nodes) {
        for (const int method : sheet.methodsOf(node)) {
            for (const int use : sheet.deviceUsesOfMethod(method)) {
                const int device = sheet.deviceOf(use);
                if (device < 0 || !isBmcAgent(sheet.at(device).value(u"agent")))
                    continue;
                const QString address = sheet.deviceValue(use, u"ipaddr");
                const auto known = users.constFind(address);
                const int other = known == users.constEnd() ? node : *known;
                if (known == users.constEnd())
                    users.insert(address, node);
                if (!address.isEmpty() && other != node)
                    sheet.addIssue("fence.same", Severity::Error, sheet.place(use, u"name"),
                                   "fence_ipmilan(8)",
                                   Message::tr("%1 and %2 are fenced by the same BMC %3",
                                               {sheet.nameOf(other), sheet.nameOf(node), address}),
                                   Message::tr("a BMC controls a single server, so the wrong node "
                                               "could be powered off"));
            }
        }
    }
}

void checkUnusedFenceDevices(LintSheet &sheet)
{
    for (const int device : sheet.devices) {
        if (sheet.usesOfDevice(device).isEmpty())
            sheet.addIssue(
                "fence.unused", Severity::Note, sheet.place(device), "fenced(8)",
                Message::tr("no node uses the fence device “%1”", {sheet.nameOf(device)}));
    }
}

// The attribute on the device or on one of its uses; null if neither has it.
const ConfAttribute *deviceAttributeOf(const LintSheet &sheet, int device, QStringView name)
{
    if (const ConfAttribute *onFenceDevice = sheet.at(device).attribute(name))
        return onFenceDevice;
    const QList<int> uses = sheet.usesOfDevice(device);
    for (const int use : uses) {
        if (const ConfAttribute *useAttribute = sheet.at(use).attribute(name))
            return useAttribute;
    }
    return nullptr;
}

// Without a cipher the agent of Proxmox VE 3.3 and 3.4 asks for suite 0 (fence_ipmilan.py, 4.0.10).
void checkCipher(LintSheet &sheet, int device)
{
    const ConfElement &element = sheet.at(device);
    if (!deviceAttributeOf(sheet, device, u"cipher"))
        sheet.addIssue(
            "fence.cipher", Severity::Warning, sheet.place(device), "fence_ipmilan(8)",
            Message::tr(
                "“%1” has no cipher setting: since Proxmox VE 3.3, its agent defaults to suite 0",
                {element.value(u"name")}),
            Message::tr("suite 0 requires no password, so many BMCs disable it: fencing then fails "
                        "and the guests stay down"),
            sheet.setting(device, u"cipher"_s, u"3"_s));
}

// Also sets the cipher suite, which matters once lanplus is on.
Fix lanplusFix(const LintSheet &sheet, int device)
{
    Fix fix = sheet.setting(device, u"lanplus"_s, u"1"_s);
    if (!deviceAttributeOf(sheet, device, u"cipher"))
        fix.edits << setAttribute(sheet.document, device, u"cipher"_s, u"3"_s);
    return fix;
}

void checkLanplus(LintSheet &sheet)
{
    for (const int device : sheet.devices) {
        const ConfElement &element = sheet.at(device);
        const ConfAttribute *useAttribute = deviceAttributeOf(sheet, device, u"lanplus");
        const QString agent = element.value(u"agent");
        if (useAttribute ? isSwitchedOn(useAttribute->value) : isAlwaysLanplus(agent)) {
            checkCipher(sheet, device);
            continue;
        }
        if (agent != u"fence_ipmilan")
            continue;
        sheet.addIssue(
            "fence.lanplus", Severity::Warning, sheet.place(device), "fence_ipmilan(8)",
            useAttribute
                ? Message::tr("“%1” has lanplus=\"%2\", which is treated as disabled since "
                              "Proxmox VE 3.3 and as enabled in earlier versions",
                              {element.value(u"name"), useAttribute->value})
                : Message::tr("“%1” uses IPMI 1.5: lanplus is not set", {element.value(u"name")}),
            Message::tr("the password is sent with little protection, and many BMCs no longer "
                        "support IPMI 1.5"),
            lanplusFix(sheet, device));
    }
}
} // namespace

void checkConfFencing(LintSheet &sheet)
{
    for (const int node : sheet.nodes) {
        checkNodeHasFencing(sheet, node);
        checkSecondMethod(sheet, node);
    }
    checkAgents(sheet);
    checkFenceRace(sheet);
    checkSharedBmc(sheet);
    checkUnusedFenceDevices(sheet);
    checkLanplus(sheet);
}
} // namespace Core
