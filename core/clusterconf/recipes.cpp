// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/recipes.h"

#include "core/clusterconf/draft.h"
#include "core/clusterconf/numbers.h"
#include "core/clusterconf/quorumtiming.h"
#include "core/clusterconf/votetimeout.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
using Attributes = QList<std::pair<QString, QString>>;

Message activationStepText()
{
    return Message::tr("activate this configuration, and check its version on each node");
}

// Fence devices are referenced by this name, and an XML name must start with a letter.
QString deviceName(const Draft &draft, const QString &node)
{
    QString name = QStringLiteral("ipmi-");
    for (const QChar c : node)
        name += c.isLetterOrNumber() || c == u'-' || c == u'_' || c == u'.' ? c : QChar(u'-');
    QString free = name;
    for (int i = 2; draft.deviceNamed(free) >= 0; ++i)
        free = name + u'-' + QString::number(i);
    return free;
}

void addMethod(Draft &draft, const QString &node, const QList<NewElement> &devices)
{
    draft.apply({fenceMethodInsertEdit(draft.document(), draft.node(node), devices)});
}

bool requireKnownNode(Draft &draft, const NodeName &node)
{
    if (draft.node(node.text()) >= 0)
        return true;
    draft.refuse(Message::tr("this file has no node named %1", {node.text()}));
    return false;
}

void addBmc(Draft &draft, const BmcOfNode &bmc)
{
    if (!requireKnownNode(draft, bmc.node))
        return;
    if (!draft.methodsOf(draft.node(bmc.node.text())).isEmpty()) {
        draft.refuse(Message::tr("%1 already has a fence method", {bmc.node.text()}));
        return;
    }
    const QString name = deviceName(draft, bmc.node.text());
    const Attributes attributes{{u"agent"_s, u"fence_ipmilan"_s},
                                {u"name"_s, name},
                                {u"ipaddr"_s, bmc.address},
                                {u"login"_s, bmc.login},
                                {u"passwd"_s, bmc.password},
                                {u"lanplus"_s, u"1"_s},
                                {u"cipher"_s, u"3"_s}};
    draft.insert(draft.section("fencedevices", "clusternodes"), {u"fencedevice"_s, attributes, {}});
    addMethod(draft, bmc.node.text(), {{u"device"_s, {{u"name"_s, name}}, {}}});
}

int guestIndex(const Draft &draft, int vmid)
{
    const QList<int> guests = draft.document().all({u"rm", u"pvevm"});
    const auto found = std::find_if(guests.begin(), guests.end(), [&](int guest) {
        return leadingNumber(draft.at(guest).value(u"vmid")) == vmid;
    });
    return found == guests.end() ? -1 : *found;
}

int firstFenceDeviceUse(const Draft &draft, int node)
{
    const QList<int> methods = draft.methodsOf(node);
    return methods.isEmpty() ? -1
                             : draft.document().children(methods.first(), u"device").value(0, -1);
}
} // namespace

QString freeMethodName(const Document &document, int node)
{
    QStringList names;
    for (const int method : document.all({u"fence", u"method"}, node))
        names << document.elements().at(method).value(u"name");
    int number = 1;
    while (names.contains(QString::number(number)))
        ++number;
    return QString::number(number);
}

TextEdit fenceMethodInsertEdit(const Document &document, int node, const QList<NewElement> &devices)
{
    const NewElement method{u"method"_s, {{u"name"_s, freeMethodName(document, node)}}, devices};
    const QList<int> fences = document.children(node, u"fence");
    return fences.isEmpty() ? insertElement(document, node, {u"fence"_s, {}, {method}})
                            : insertElement(document, fences.first(), method);
}

Expected<Recipe> withBmcFencing(const Document &document, const QList<BmcOfNode> &bmcs,
                                quint32 highestKnown)
{
    Draft draft(document);
    QList<Message> steps;
    for (const BmcOfNode &bmc : bmcs) {
        addBmc(draft, bmc);
        steps << Message::tr("from the other node, query the power state of %2 from its BMC %1 "
                             "with fence_ipmilan -o status",
                             {bmc.address, bmc.node.text()});
    }
    steps << Message::tr("set FENCE_JOIN=\"yes\" in /etc/default/redhat-cluster-pve on each node")
          << activationStepText()
          << Message::tr("join each node to the fence domain (fence_tool join), and check that "
                         "fence_tool ls lists both")
          << Message::tr(
                 "test fencing on each node while it runs no guests, and check that it rejoins");
    return draft.finished(highestKnown, steps);
}

namespace
{
// Refuses a configuration to which a quorum disk cannot be added.
void checkDiskPreconditions(Draft &draft)
{
    if (draft.nodes().size() != 2)
        draft.refuse(Message::tr("this requires a two-node cluster"));
    if (draft.indexOf({u"quorumd"}) >= 0)
        draft.refuse(Message::tr("a quorum disk is already configured"));
    for (const int node : draft.nodes()) {
        if (draft.methodsOf(node).isEmpty())
            draft.refuse(Message::tr("%1 cannot be fenced yet: configure its fencing first",
                                     {draft.at(node).value(u"name")}));
    }
}

// Inserts <quorumd> after <cman>, its conventional position.
void addDisk(Draft &draft, const QuorumDiskRequest &diskRequest)
{
    Attributes attributes{{u"votes"_s, u"1"_s},
                          {u"interval"_s, u"1"_s},
                          {u"tko"_s, u"10"_s},
                          {u"label"_s, diskRequest.label}};
    if (diskRequest.masterWins)
        attributes.append({u"master_wins"_s, u"1"_s});
    const QList<int> &sections = draft.document().root().children;
    const qsizetype cman = sections.indexOf(draft.indexOf({u"cman"}));
    const int before = cman + 1 < sections.size() ? sections.at(cman + 1) : -1;
    draft.insert(0, {u"quorumd"_s, attributes, {}}, before);
}

void raiseToken(Draft &draft, std::chrono::milliseconds token)
{
    draft.section("totem", "quorumd");
    const int totem = draft.indexOf({u"totem"});
    const qint64 existingValue = leadingNumber(draft.at(totem).value(u"token")).value_or(0);
    if (existingValue < token.count())
        draft.set(totem, "token", QString::number(token.count()));
    if (const auto timing = quorumTiming(draft.document());
        timing && (timing->isTokenTooShort() || timing->isTokenMarginal()))
        draft.set(totem, "token", QString::number(timing->advisedToken().count()));
}

// Only cman's init script starts qdiskd (cman.in); a reload does not.
Message startQdiskdStep()
{
    return Message::tr("start the quorum disk daemon on each node with qdiskd -Q");
}

// The restart steps to use if each node reports the disk's vote.
QList<Message> rollingRestartSteps(const Draft &draft)
{
    QList<Message> steps{
        startQdiskdStep(),
        Message::tr("before any restart, check on both nodes that qdiskd is running and cman_tool "
                    "status shows “Quorum device votes: 1”")};
    for (const int node : draft.nodes()) {
        const QString name = draft.at(node).value(u"name");
        steps << Message::tr(
            "on %1, stop rgmanager and cman, start both again (never cman reload), and check that "
            "both nodes show 3 of 3 votes before you continue",
            {name});
    }
    return steps;
}

// With master_wins, only the master has the disk's vote (qdisk(5)). The other node therefore
// restarts first, and the vote is moved before the master restarts.
QList<Message> masterLastRestartSteps()
{
    return {startQdiskdStep(),
            Message::tr("check that qdiskd is running on both nodes and that cman_tool status "
                        "shows “Quorum device votes: 1” on the master (with master_wins, the other "
                        "node does not get this vote)"),
            Message::tr("on the node that is not the master, stop rgmanager and cman, start both "
                        "again (never cman reload), and check that both nodes have quorum"),
            Message::tr("on the master, stop qdiskd and check that the other node shows “Quorum "
                        "device votes: 1”; then stop rgmanager and cman on the former master, "
                        "start both again, and check that both nodes have quorum")};
}

// Never use "cman reload", and never continue before the disk's vote is visible.
QList<Message> diskActivationSteps(const Draft &draft, const QuorumDiskRequest &diskRequest)
{
    QList<Message> steps{
        Message::tr("check with mkqdisk -L that both nodes show the label %1", {diskRequest.label}),
        Message::tr("disable the HA guests (clusvcadm -d), which stops them"),
        Message::tr("check in clustat that both nodes are online: after activation, 2 of 3 votes "
                    "are required and the disk does not vote yet"),
        activationStepText()};
    steps += diskRequest.masterWins ? masterLastRestartSteps() : rollingRestartSteps(draft);
    steps << Message::tr(
        "check that clustat lists the quorum disk, then enable the guests again (clusvcadm -e)");
    return steps;
}
} // namespace

Expected<Recipe> withQuorumDisk(const Document &document, const QuorumDiskRequest &diskRequest,
                                quint32 highestKnown)
{
    Draft draft(document);
    checkDiskPreconditions(draft);
    if (diskRequest.label.trimmed().isEmpty())
        draft.refuse(Message::tr("the quorum disk requires a label"));
    if (draft.failed())
        return draft.finished(highestKnown, {});
    draft.section("cman");
    draft.remove(draft.indexOf({u"cman"}), "two_node");
    draft.set(draft.indexOf({u"cman"}), "expected_votes", u"3"_s);
    for (const int node : draft.nodes()) {
        if (const ConfAttribute *votes = draft.at(node).attribute(u"votes");
            votes && votes->value != u"1"_s)
            draft.set(node, "votes", u"1"_s);
    }
    addDisk(draft, diskRequest);
    raiseToken(draft, diskRequest.token);
    draft.set(draft.indexOf({u"cman"}), "quorum_dev_poll",
              QString::number(voteTimeoutOf(draft.document()).advised.count()));
    return draft.finished(highestKnown, diskActivationSteps(draft, diskRequest));
}

Expected<Recipe> withGuestUnderHa(const Document &document, int vmid, quint32 highestKnown)
{
    Draft draft(document);
    const QString number = QString::number(vmid);
    if (vmid <= 0)
        draft.refuse(Message::tr("“%1” is not a valid guest ID", {number}));
    if (guestIndex(draft, vmid) >= 0)
        draft.refuse(Message::tr("guest %1 is already under HA", {number}));
    if (!draft.failed())
        draft.insert(draft.section("rm"),
                     {u"pvevm"_s, {{u"autostart"_s, u"1"_s}, {u"vmid"_s, number}}, {}});
    return draft.finished(
        highestKnown,
        {Message::tr(
             "check that the disks of guest %1 are on shared storage and that no ISO is attached",
             {number}),
         activationStepText(),
         Message::tr("check that clustat shows pvevm:%1 as started, with rgmanager on both nodes",
                     {number})});
}

Expected<Recipe> withoutGuestUnderHa(const Document &document, int vmid, quint32 highestKnown)
{
    Draft draft(document);
    const QString number = QString::number(vmid);
    const int guest = guestIndex(draft, vmid);
    if (guest < 0)
        draft.refuse(Message::tr("guest %1 is not under HA", {number}));
    else
        draft.apply({removeElement(draft.document(), guest)});
    return draft.finished(highestKnown,
                          {activationStepText(),
                           Message::tr("check that guest %1 is still running, and start it if not: "
                                       "rgmanager may stop a guest that is removed from HA",
                                       {number})});
}

Expected<Recipe> withFenceDelayOnNode(const Document &document, const NodeName &node,
                                      std::chrono::seconds delay, quint32 highestKnown)
{
    Draft draft(document);
    if (draft.nodes().size() != 2)
        draft.refuse(Message::tr("this requires a two-node cluster"));
    if (draft.failed() || !requireKnownNode(draft, node))
        return draft.finished(highestKnown, {});
    for (const qsizetype place : {0, 1}) {
        const int nodeElement = draft.nodes().at(place);
        const int use = firstFenceDeviceUse(draft, nodeElement);
        const QString name = draft.at(nodeElement).value(u"name");
        if (use < 0) {
            draft.refuse(
                Message::tr("%1 cannot be fenced yet: configure its fencing first", {name}));
            break;
        }
        const int device = draft.deviceNamed(draft.at(use).value(u"name"));
        const bool onDevice = device >= 0 && draft.at(device).attribute(u"delay");
        if (name == node.text())
            draft.set(onDevice ? device : use, "delay", QString::number(delay.count()));
        else
            draft.remove(onDevice ? device : use, "delay");
    }
    return draft.finished(
        highestKnown,
        {activationStepText(),
         Message::tr("the delay always protects %1; move it if the guests move to the other node",
                     {node.text()})});
}

Expected<Recipe> withSecondMethod(const Document &document, const QList<PowerStrip> &strips,
                                  const QList<OutletsOfNode> &nodes, quint32 highestKnown)
{
    Draft draft(document);
    for (const PowerStrip &strip : strips) {
        Attributes attributes{
            {u"agent"_s, strip.agent}, {u"name"_s, strip.name}, {u"ipaddr"_s, strip.address}};
        if (!strip.login.isEmpty())
            attributes << std::pair(u"login"_s, strip.login)
                       << std::pair(u"passwd"_s, strip.password);
        if (draft.deviceNamed(strip.name) < 0)
            draft.insert(draft.section("fencedevices", "clusternodes"),
                         {u"fencedevice"_s, attributes, {}});
    }
    for (const OutletsOfNode &node : nodes) {
        if (!requireKnownNode(draft, node.node))
            break;
        QList<NewElement> devices;
        for (const char *action : {"off", "on"}) {
            for (const auto &[strip, outlet] : node.outlets)
                devices.append({u"device"_s,
                                {{u"name"_s, strip},
                                 {u"port"_s, outlet},
                                 {u"action"_s, QString::fromLatin1(action)}},
                                {}});
        }
        addMethod(draft, node.node.text(), devices);
    }
    return draft.finished(highestKnown,
                          {Message::tr("from both nodes, query each outlet of each PDU, and check "
                                       "that the outlets feed the right server"),
                           activationStepText(),
                           Message::tr("test the second fence method on each node while it runs no "
                                       "guests: disconnect its BMC from the network first")});
}
} // namespace Core
