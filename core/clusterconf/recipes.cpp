// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/recipes.h"

#include "core/clusterconf/draft.h"
#include "core/clusterconf/numbers.h"
#include "core/clusterconf/quorumtiming.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
using Attributes = QList<std::pair<QString, QString>>;

Message activation()
{
    return Message::tr("activate this configuration, and see its version on each node");
}

// XML wants a letter first, and fence devices are found by this name.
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
    draft.apply({addedMethod(draft.document(), draft.node(node), devices)});
}

bool knows(Draft &draft, const NodeName &node)
{
    if (draft.node(node.text()) >= 0)
        return true;
    draft.refuse(Message::tr("no node is called %1 here", {node.text()}));
    return false;
}

void addBmc(Draft &draft, const BmcOfNode &bmc)
{
    if (!knows(draft, bmc.node))
        return;
    if (!draft.methodsOf(draft.node(bmc.node.text())).isEmpty()) {
        draft.refuse(Message::tr("%1 has a fence method already", {bmc.node.text()}));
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

int firstUse(const Draft &draft, int node)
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

TextEdit addedMethod(const Document &document, int node, const QList<NewElement> &devices)
{
    const NewElement method{u"method"_s, {{u"name"_s, freeMethodName(document, node)}}, devices};
    const QList<int> fences = document.children(node, u"fence");
    return fences.isEmpty() ? insertElement(document, node, {u"fence"_s, {}, {method}})
                            : insertElement(document, fences.first(), method);
}

Expected<Recipe> fencedByBmc(const Document &document, const QList<BmcOfNode> &bmcs,
                             quint32 highestKnown)
{
    Draft draft(document);
    QList<Message> steps;
    for (const BmcOfNode &bmc : bmcs) {
        addBmc(draft, bmc);
        steps << Message::tr("ask the BMC %1 of %2 for the power state from the other node, with "
                             "fence_ipmilan -o status",
                             {bmc.address, bmc.node.text()});
    }
    steps << Message::tr("set FENCE_JOIN=\"yes\" in /etc/default/redhat-cluster-pve on each node")
          << activation()
          << Message::tr("let each node join the fence domain (fence_tool join), and see both in "
                         "fence_tool ls")
          << Message::tr("fence each node once while it holds no guest, and see it come back");
    return draft.finished(highestKnown, steps);
}

namespace
{
// What a quorum disk cannot be added to.
void refuseForDisk(Draft &draft)
{
    if (draft.nodes().size() != 2)
        draft.refuse(Message::tr("this is for a cluster of two nodes"));
    if (draft.indexOf({u"quorumd"}) >= 0)
        draft.refuse(Message::tr("there is a quorum disk already"));
    for (const int node : draft.nodes()) {
        if (draft.methodsOf(node).isEmpty())
            draft.refuse(Message::tr("%1 cannot be fenced yet: add its fencing first",
                                     {draft.at(node).value(u"name")}));
    }
}

// Behind <cman>, as people know it.
void addDisk(Draft &draft, const QuorumDiskRequest &wish)
{
    Attributes attributes{{u"votes"_s, u"1"_s},
                          {u"interval"_s, u"1"_s},
                          {u"tko"_s, u"10"_s},
                          {u"label"_s, wish.label}};
    if (wish.masterWins)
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
    const qint64 there = leadingNumber(draft.at(totem).value(u"token")).value_or(0);
    if (there < token.count())
        draft.set(totem, "token", QString::number(token.count()));
    if (const auto timing = quorumTiming(draft.document());
        timing && (timing->refused() || timing->tight()))
        draft.set(totem, "token", QString::number(timing->advisedToken().count()));
}

// cman's own start runs it, and nothing else does (cman.in); a reload does not.
Message startOfTheDaemon()
{
    return Message::tr("start the daemon of the quorum disk on each node, with qdiskd -Q");
}

// Each node tells of the disk's vote.
QList<Message> restartsInTurn(const Draft &draft)
{
    QList<Message> steps{startOfTheDaemon(),
                         Message::tr("see qdiskd run and “Quorum device votes: 1” in cman_tool "
                                     "status on both nodes before anything is restarted")};
    for (const int node : draft.nodes()) {
        const QString name = draft.at(node).value(u"name");
        steps << Message::tr("on %1 stop rgmanager and cman, start both again (never cman reload), "
                             "and see 3 votes of 3 on both nodes before the next",
                             {name});
    }
    return steps;
}

// With master_wins only the master has the disk's vote (qdisk(5)): the other node goes first, and
// the vote is moved before the master does.
QList<Message> restartsMasterLast()
{
    return {
        startOfTheDaemon(),
        Message::tr("see qdiskd run on both nodes, and “Quorum device votes: 1” in cman_tool "
                    "status of its master (with master_wins the other node does not have it)"),
        Message::tr("on the node that is not the master stop rgmanager and cman, start both again "
                    "(never cman reload), and see both nodes quorate"),
        Message::tr("on the master stop qdiskd and see “Quorum device votes: 1” on the other node; "
                    "then stop its rgmanager and cman, start both again, and see both quorate")};
}

// Rule 3 of the trade: never by "cman reload", and never without the disk's vote seen.
QList<Message> stepsOfTheDisk(const Draft &draft, const QuorumDiskRequest &wish)
{
    QList<Message> steps{
        Message::tr("see the label %1 on both nodes, with mkqdisk -L", {wish.label}),
        Message::tr("disable the guests under HA (clusvcadm -d): they stop"),
        Message::tr("see both nodes online in clustat: from the activation on 2 of 3 votes are "
                    "needed, and the disk has none yet"),
        activation()};
    steps += wish.masterWins ? restartsMasterLast() : restartsInTurn(draft);
    steps << Message::tr(
        "see the quorum disk in clustat, then enable the guests again (clusvcadm -e)");
    return steps;
}
} // namespace

Expected<Recipe> withQuorumDisk(const Document &document, const QuorumDiskRequest &wish,
                                quint32 highestKnown)
{
    Draft draft(document);
    refuseForDisk(draft);
    if (wish.label.trimmed().isEmpty())
        draft.refuse(Message::tr("the quorum disk needs its label"));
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
    addDisk(draft, wish);
    raiseToken(draft, wish.token);
    return draft.finished(highestKnown, stepsOfTheDisk(draft, wish));
}

Expected<Recipe> withGuestUnderHa(const Document &document, int vmid, quint32 highestKnown)
{
    Draft draft(document);
    const QString number = QString::number(vmid);
    if (vmid <= 0)
        draft.refuse(Message::tr("“%1” is not the number of a guest", {number}));
    if (guestIndex(draft, vmid) >= 0)
        draft.refuse(Message::tr("guest %1 is under HA already", {number}));
    if (!draft.failed())
        draft.insert(draft.section("rm"),
                     {u"pvevm"_s, {{u"autostart"_s, u"1"_s}, {u"vmid"_s, number}}, {}});
    return draft.finished(
        highestKnown,
        {Message::tr(
             "see that the disks of guest %1 are on storage of both nodes, and no ISO is attached",
             {number}),
         activation(),
         Message::tr("see pvevm:%1 started in clustat, with rgmanager on both nodes", {number})});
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
                          {activation(),
                           Message::tr("see whether guest %1 still runs, and start it if not: "
                                       "rgmanager may stop what it lets go",
                                       {number})});
}

Expected<Recipe> withProtectedNode(const Document &document, const NodeName &node,
                                   std::chrono::seconds delay, quint32 highestKnown)
{
    Draft draft(document);
    if (draft.nodes().size() != 2)
        draft.refuse(Message::tr("this is for a cluster of two nodes"));
    if (draft.failed() || !knows(draft, node))
        return draft.finished(highestKnown, {});
    for (const qsizetype place : {0, 1}) {
        const int one = draft.nodes().at(place);
        const int use = firstUse(draft, one);
        const QString name = draft.at(one).value(u"name");
        if (use < 0) {
            draft.refuse(Message::tr("%1 cannot be fenced yet: add its fencing first", {name}));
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
        {activation(),
         Message::tr("change it when the guests move: the delay protects %1, wherever they run",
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
        if (!knows(draft, node.node))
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
    return draft.finished(
        highestKnown,
        {Message::tr("ask each power strip for the state of each outlet from both nodes, and see "
                     "that they are those of the right server"),
         activation(),
         Message::tr("fence each node once by the second method while it holds no guest: pull the "
                     "network of its BMC first")});
}
} // namespace Core
