// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/corosyncrecipes.h"

#include "core/clusterconf/corosyncfacts.h"
#include "core/clusterconf/corosyncfiledraft.h"
#include "core/clusterconf/numbers.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
Message activateCorosyncStepText()
{
    return Message::tr("activate this configuration, and check its version on each node");
}

QString addressKey(int link)
{
    return u"ring%1_addr"_s.arg(link);
}

QList<int> linksOf(const CorosyncText &conf, int node)
{
    constexpr int most = 8; // knet's maximum number of links
    QList<int> links;
    for (int link = 0; link < most; ++link) {
        if (conf.in(node, addressKey(link)))
            links << link;
    }
    return links;
}

void checkAddress(CorosyncFileDraft &draft, const QString &address)
{
    if (addressKind(address) == AddressKind::Invalid)
        draft.refuse(address.isEmpty() ? Message::tr("an address is missing")
                                       : Message::tr("“%1” is not a valid address", {address}));
}

// Adds the section beside the existing ones: Proxmox VE reads the links there when a node joins.
void addInterface(CorosyncFileDraft &draft, int link)
{
    const QList<int> totem = draft.conf().all(u"totem");
    if (totem.isEmpty() || !draft.conf().has(u"totem.interface"))
        return;
    draft.add(totem.first(), {u"interface {"_s, u"\tlinknumber: %1"_s.arg(link), u"}"_s});
}

void removeInterface(CorosyncFileDraft &draft, int link)
{
    for (const int section : draft.conf().all(u"totem.interface")) {
        const CorosyncSetting *number = draft.conf().in(section, u"linknumber");
        if ((number ? leadingNumber(number->value).value_or(0) : 0) == link)
            return draft.removeSection(section);
    }
}

void checkSecondLink(CorosyncFileDraft &draft, const QStringList &addresses)
{
    const QList<int> nodes = draft.nodes();
    if (nodes.isEmpty() || nodes.size() != addresses.size())
        return draft.refuse(Message::tr("each node in the nodelist requires an address"));
    for (const int node : nodes) {
        const qsizetype links = linksOf(draft.conf(), node).size();
        if (links == 0)
            draft.refuse(Message::tr("%1 has no address (ring0_addr) yet", {draft.nameOf(node)}));
        if (links > 1)
            draft.refuse(Message::tr("a second link already exists"));
    }
    if (const QString transport = draft.conf().value(u"totem.transport");
        transport.startsWith(u"udp"))
        draft.refuse(Message::tr("the %1 transport supports only one link, and changing the "
                                 "transport requires stopping both nodes",
                                 {transport}));
    for (const QString &address : addresses)
        checkAddress(draft, address);
}
} // namespace

QStringList corosyncNodeNames(const QByteArray &file)
{
    const CorosyncFileDraft draft(file, {});
    QStringList names;
    for (const int node : draft.nodes())
        names << draft.nameOf(node);
    return names;
}

QList<int> corosyncLinkNumbers(const QByteArray &file)
{
    const CorosyncFileDraft draft(file, {});
    const QList<int> nodes = draft.nodes();
    return nodes.isEmpty() ? QList<int>() : linksOf(draft.conf(), nodes.first());
}

Expected<Recipe> withSecondLink(const QByteArray &file, const QStringList &addresses,
                                const LintContext &known)
{
    CorosyncFileDraft draft(file, known);
    checkSecondLink(draft, addresses);
    if (draft.failed())
        return draft.finished({});
    const int existing = linksOf(draft.conf(), draft.nodes().first()).first();
    const int link = existing == 0 ? 1 : 0;
    for (int i = 0; i < addresses.size(); ++i)
        draft.set(draft.nodes().at(i), addressKey(link), addresses[i], addressKey(existing));
    addInterface(draft, link);
    return draft.finished(
        {Message::tr("check that the nodes can ping each other at %1, over a cable and a switch "
                     "that the first link does not use",
                     {addresses.join(u", "_s)}),
         activateCorosyncStepText(),
         Message::tr("check with corosync-cfgtool -s that both links are connected on each node")});
}

Expected<Recipe> withoutLink(const QByteArray &file, int link, const LintContext &known)
{
    CorosyncFileDraft draft(file, known);
    if (corosyncLinkNumbers(file).size() < 2)
        draft.refuse(Message::tr("the nodes have no other link: add one first"));
    if (draft.failed())
        return draft.finished({});
    for (int i = 0; i < draft.nodes().size(); ++i)
        draft.remove(draft.nodes().at(i), addressKey(link));
    removeInterface(draft, link);
    return draft.finished(
        {Message::tr("check with corosync-cfgtool -s that the other link is connected on each "
                     "node: it will carry all cluster traffic"),
         activateCorosyncStepText(),
         Message::tr("add the link again with its new addresses, in a separate version")});
}

// ---- the quorum server

namespace
{
// pvecm creates the certificates, writes the file and starts the daemons in one step. It refuses if
// the file already has a device (pvecm.pm, setup_qdevice).
void refuseAndSuggestPvecm(CorosyncFileDraft &draft, const QString &host)
{
    if (draft.conf().isOn(u"quorum.two_node"))
        draft.refuse(Message::tr("Proxmox VE adds the quorum server itself, but not while two_node "
                                 "is set: remove that line and activate the file first"));
    draft.refuse(Message::tr("Proxmox VE adds the quorum server and its certificates itself: "
                             "install corosync-qnetd on %1 and corosync-qdevice on both nodes, "
                             "disarm HA, and run “pvecm qdevice setup %1” on one node",
                             {host}));
}

void checkHasTwoNodes(CorosyncFileDraft &draft)
{
    if (draft.nodes().size() != 2)
        draft.refuse(Message::tr("this requires a two-node cluster"));
    if (!draft.conf().has(u"quorum"))
        draft.refuse(Message::tr("the quorum section is missing"));
}

// Lets the nodelist determine the votes, which is correct with or without a device.
void deriveVotesFromNodes(CorosyncFileDraft &draft, int quorum)
{
    draft.remove(quorum, u"expected_votes");
    for (int i = 0; i < draft.nodes().size(); ++i) {
        if (const int node = draft.nodes().at(i); draft.conf().in(node, u"quorum_votes"))
            draft.set(node, u"quorum_votes"_s, u"1"_s);
    }
}

QList<Message> quorumServerSteps(const CorosyncFileDraft &draft, const QString &host)
{
    const QString cluster = draft.conf().value(u"totem.cluster_name");
    QStringList nodes;
    for (const int node : draft.nodes())
        nodes << draft.nameOf(node);
    return {Message::tr("install corosync-qnetd on %1 and corosync-qdevice on both nodes, which "
                        "must be able to reach it on TCP port 5403",
                        {host}),
            Message::tr("check with corosync-qnetd-tool -l that %1 serves no other cluster named "
                        "%2; otherwise one of the two clusters will lose its vote",
                        {host, cluster}),
            Message::tr("create the certificates, as root on one node: "
                        "corosync-qdevice-net-certutil -Q -n %1 %2 %3",
                        {cluster, host, nodes.join(u' ')}),
            Message::tr("if the cluster uses diskless SBD, first raise SBD_WATCHDOG_TIMEOUT above "
                        "the sync_timeout of 30 s, raise stonith-watchdog-timeout accordingly, and "
                        "restart the cluster; otherwise SBD can reset both nodes"),
            Message::tr("check that both nodes are online: after activation, 2 of 3 votes are "
                        "required and the quorum server does not vote yet"),
            activateCorosyncStepText(),
            Message::tr(
                "start the QDevice daemon on both nodes: systemctl enable --now corosync-qdevice"),
            Message::tr("check with corosync-quorumtool -s that both nodes show 3 of 3 votes")};
}

void checkNewDevice(CorosyncFileDraft &draft, const QString &host)
{
    checkHasTwoNodes(draft);
    if (draft.conf().has(u"quorum.device"))
        draft.refuse(Message::tr("a quorum server is already configured"));
    checkAddress(draft, host);
    if (draft.conf().value(u"totem.cluster_name").isEmpty())
        draft.refuse(Message::tr(
            "the quorum server identifies a cluster by cluster_name, which is missing from totem"));
}

Expected<Recipe> finishDeviceRecipe(CorosyncFileDraft &draft, const QString &host)
{
    if (draft.failed())
        return draft.finished({});
    deriveVotesFromNodes(draft, draft.conf().all(u"quorum").first());
    draft.remove(draft.conf().all(u"quorum").first(), u"two_node");
    draft.add(draft.conf().all(u"quorum").first(),
              {u"device {"_s, u"\tmodel: net"_s, u"\tvotes: 1"_s, u"\tnet {"_s,
               u"\t\thost: "_s + host, u"\t\talgorithm: ffsplit"_s, u"\t}"_s, u"}"_s});
    return draft.finished(quorumServerSteps(draft, host));
}

void removeDevice(CorosyncFileDraft &draft)
{
    checkHasTwoNodes(draft);
    if (!draft.conf().has(u"quorum.device"))
        draft.refuse(Message::tr("no quorum server is configured"));
    if (draft.failed())
        return;
    draft.removeSection(draft.conf().all(u"quorum.device").first());
    deriveVotesFromNodes(draft, draft.conf().all(u"quorum").first());
}
} // namespace

Expected<Recipe> withQuorumServer(const QByteArray &file, const QString &host,
                                  const LintContext &known)
{
    CorosyncFileDraft draft(file, known);
    checkNewDevice(draft, host);
    if (!known.byPacemaker)
        refuseAndSuggestPvecm(draft, host);
    return finishDeviceRecipe(draft, host);
}

Expected<Recipe> withQuorumDeviceSection(const QByteArray &file, const QString &host,
                                         const LintContext &known)
{
    CorosyncFileDraft draft(file, known);
    checkNewDevice(draft, host);
    return finishDeviceRecipe(draft, host);
}

Expected<Recipe> withoutQuorumDeviceSection(const QByteArray &file, const LintContext &known)
{
    CorosyncFileDraft draft(file, known);
    removeDevice(draft);
    return draft.finished({});
}

Expected<Recipe> withoutQuorumServer(const QByteArray &file, const LintContext &known)
{
    CorosyncFileDraft draft(file, known);
    removeDevice(draft);
    if (!known.byPacemaker)
        draft.refuse(Message::tr("Proxmox VE removes the quorum server and its certificates "
                                 "itself: disarm HA, and run “pvecm qdevice remove” on one node. "
                                 "The cluster will no longer tolerate a node failure"));
    if (draft.failed())
        return draft.finished({});
    const int quorum = draft.conf().all(u"quorum").first();
    draft.set(quorum, u"two_node"_s, u"1"_s);
    // If wait_for_all is not set, two_node enables it implicitly.
    if (draft.conf().in(quorum, u"wait_for_all"))
        draft.set(quorum, u"wait_for_all"_s, u"1"_s);
    return draft.finished(
        {Message::tr("set a delay (pcmk_delay_base) on the fence device of one node, or the nodes "
                     "will fence each other after a network split"),
         Message::tr("check with corosync-quorumtool -s that both nodes are online"),
         Message::tr(
             "stop the QDevice daemon on both nodes: systemctl disable --now corosync-qdevice"),
         activateCorosyncStepText(),
         Message::tr("check with corosync-quorumtool -s that both nodes show the 2Node flag")});
}

Expected<Recipe> withQuorumServerMoved(const QByteArray &file, const QString &host,
                                       const LintContext &known)
{
    CorosyncFileDraft draft(file, known);
    const QList<int> net = draft.conf().all(u"quorum.device.net");
    if (net.isEmpty())
        draft.refuse(Message::tr("no quorum server is configured"));
    checkAddress(draft, host);
    if (!draft.failed())
        draft.set(net.first(), u"host"_s, host);
    return draft.finished({});
}

Expected<Recipe> withTieBreaker(const QByteArray &file, const QString &node,
                                const LintContext &known)
{
    CorosyncFileDraft draft(file, known);
    const QList<int> net = draft.conf().all(u"quorum.device.net");
    if (net.isEmpty())
        draft.refuse(Message::tr("no quorum server is configured"));
    const QList<int> nodes = draft.nodes();
    const auto kept = std::find_if(nodes.cbegin(), nodes.cend(),
                                   [&](int candidate) { return draft.nameOf(candidate) == node; });
    const CorosyncSetting *id = kept == nodes.cend() ? nullptr : draft.conf().in(*kept, u"nodeid");
    if (!id)
        draft.refuse(Message::tr("this file has no node named %1", {node}));
    if (draft.failed())
        return draft.finished({});
    draft.set(net.first(), u"tie_breaker"_s, QString(id->value));
    // The server refuses a node whose tie breaker differs from its peer's.
    return draft.finished(
        {Message::tr("check with corosync-quorumtool -s that both nodes are online"),
         activateCorosyncStepText(),
         Message::tr("stop corosync-qdevice on both nodes, then start it on both: with a rolling "
                     "restart, the first node would get no vote"),
         Message::tr("check with corosync-quorumtool -s that both nodes show 3 of 3 votes")});
}

Expected<Recipe> withLongerToken(const QByteArray &file, std::chrono::seconds token,
                                 const LintContext &known)
{
    using namespace std::chrono_literals;
    constexpr int usual = 3000; // ms, the default of corosync 3.1
    CorosyncFileDraft draft(file, known);
    const int requestedToken = int(std::chrono::milliseconds(token).count());
    const int now = leadingNumber(draft.conf().value(u"totem.token")).value_or(usual);
    if (requestedToken <= now)
        draft.refuse(Message::tr("the token timeout is already %1 ms", {qint64(now)}));
    // /etc/pve is not writable until the loss of a node is agreed on, after 2.2 token timeouts.
    if (!known.byPacemaker && token > 20s)
        draft.refuse(Message::tr("with a token timeout above 20 s, Proxmox VE nodes may self-fence "
                                 "before a failed node is detected: they wait only one minute"));
    if (!draft.conf().has(u"totem"))
        draft.refuse(Message::tr("The totem section is missing"));
    if (draft.failed())
        return draft.finished({});
    const int totem = draft.conf().all(u"totem").first();
    const int consensus = requestedToken / 10 * 12;
    draft.set(totem, u"token"_s, QString::number(requestedToken));
    if (const CorosyncSetting *consensusSetting = draft.conf().in(totem, u"consensus");
        consensusSetting && leadingNumber(consensusSetting->value).value_or(0) < consensus)
        draft.set(totem, u"consensus"_s, QString::number(consensus));
    return draft.finished(
        {activateCorosyncStepText(),
         Message::tr("check that corosync-cmapctl runtime.config.totem.token shows %1 on each "
                     "node: a node failure is detected only after this time",
                     {QString::number(requestedToken)})});
}
} // namespace Core
