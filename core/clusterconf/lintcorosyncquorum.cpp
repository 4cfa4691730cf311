// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/lintcorosyncquorum.h"

#include <algorithm>

using namespace Qt::StringLiterals;

// `corosync -t` exits before votequorum loads, so only these rules find such errors in time.
namespace Core
{
namespace
{
void reportVotequorumStartFailure(CorosyncSheet &sheet, const char *id, TextRange at, Message text)
{
    sheet.addIssue(
        id, Severity::Error, at, votequorumManual, std::move(text),
        Message::tr("if corosync is running, it disables the quorum device and then fails "
                    "at its next start"));
}

void checkDeviceVotes(CorosyncSheet &sheet, const ConfiguredVotes &votes)
{
    const CorosyncText &conf = sheet.conf;
    const QString algorithm = conf.value(u"quorum.device.net.algorithm");
    const bool isFfsplit = sheet.isWhole() && (algorithm.isEmpty() || algorithm == u"ffsplit");
    const bool hasVotes = conf.find(u"quorum.device.votes");
    if (!hasVotes && (votes.expected > 0 || votes.nodes != sheet.nodes.size())) {
        reportVotequorumStartFailure(sheet, "C34", sheet.head(u"quorum.device"),
                                     Message::tr("the quorum device requires a votes setting"));
        sheet.attachFix(u"quorum.device.votes"_s,
                        QString::number(isFfsplit ? 1 : std::max<qint64>(1, votes.nodes - 1)));
    } else if (isFfsplit && (!hasVotes || votes.device != 1)) {
        sheet.reportQdeviceStartFailure(
            "C34", sheet.head(u"quorum.device"),
            Message::tr("the ffsplit algorithm requires “votes: 1” in the device section"));
        sheet.attachFix(u"quorum.device.votes"_s, u"1"_s);
    }
    if (hasVotes && votes.device > 0 && votes.expected > 0 && votes.expected - votes.device < 2) {
        reportVotequorumStartFailure(
            sheet, "C34", sheet.place(u"quorum.expected_votes"),
            Message::tr("expected_votes must include the quorum device: at least %1",
                        {votes.device + 2}));
        sheet.attachFix(u"quorum.expected_votes"_s,
                        QString::number(std::max(votes.total(), votes.device + 2)));
    }
    for (const NodelistEntry &node : sheet.nodes) {
        if (isFfsplit && node.votes != 1)
            sheet.reportQdeviceStartFailure(
                "C34", conf.in(node.section, u"quorum_votes")->whole,
                Message::tr("the ffsplit algorithm requires 1 vote for each node"));
    }
}

void checkQuorumServer(CorosyncSheet &sheet)
{
    const CorosyncText &conf = sheet.conf;
    const TextRange device = sheet.head(u"quorum.device");
    const TextRange hostLine = sheet.place(u"quorum.device.net.host");
    const QString host = conf.value(u"quorum.device.net.host");
    if (!conf.find(u"quorum.device.model")) {
        sheet.reportQdeviceStartFailure("C34", device,
                                        Message::tr("the quorum device has no model"));
        sheet.attachFix(u"quorum.device.model"_s, u"net"_s);
    }
    if (host.isEmpty())
        sheet.reportQdeviceStartFailure(
            "C34", device, Message::tr("the net section of the quorum device has no host"));
    else if (addressKind(host) == AddressKind::Invalid)
        sheet.addIssue("C34", Severity::Error, hostLine, "corosync-qdevice(8)",
                       Message::tr("“%1” is not an IP address or a host name", {host}),
                       Message::tr("the nodes cannot connect to the quorum server"));
    if (conf.has(u"totem") && conf.value(u"totem.cluster_name").isEmpty())
        sheet.reportQdeviceStartFailure("C34", device,
                                        Message::tr("a quorum device requires cluster_name"));
    for (const NodelistEntry &node : sheet.nodes) {
        const bool isItsAddress = std::ranges::any_of(
            node.links, [&](const CorosyncSetting *link) { return link->value == host; });
        if (!host.isEmpty() && (isItsAddress || node.name.compare(host, Qt::CaseInsensitive) == 0))
            sheet.addIssue(
                "C34", Severity::Warning, hostLine, "corosync-qdevice(8)",
                Message::tr("the quorum server runs on node %1", {node.label()}),
                Message::tr("if that node fails, both votes are lost: use a third machine"));
    }
    const quint32 tieBreaker = conf.value(u"quorum.device.net.tie_breaker").toUInt();
    if (tieBreaker > 0
        && std::ranges::count(sheet.nodes, tieBreaker, &NodelistEntry::effectiveId) == 0)
        sheet.addIssue("C34", Severity::Warning, sheet.place(u"quorum.device.net.tie_breaker"),
                       "corosync-qdevice(8)",
                       Message::tr("no node has the ID %1", {QString::number(tieBreaker)}));
}

void checkDevice(CorosyncSheet &sheet, const ConfiguredVotes &votes)
{
    for (const QStringView key : {u"quorum.two_node", u"quorum.auto_tie_breaker",
                                  u"quorum.last_man_standing", u"quorum.allow_downscale"}) {
        if (!sheet.conf.isOn(key))
            continue;
        reportVotequorumStartFailure(sheet, "C17", sheet.place(key),
                                     Message::tr("%1 cannot be used with a quorum device",
                                                 {key.toString().section(u'.', -1)}));
        sheet.attachFix(key.toString(), u"0"_s);
    }
    checkDeviceVotes(sheet, votes);
    if (sheet.isWhole())
        checkQuorumServer(sheet);
}

void checkTwoNode(CorosyncSheet &sheet)
{
    const CorosyncText &conf = sheet.conf;
    const TextRange line = sheet.place(u"quorum.two_node");
    if (const std::optional<Severity> severity = sheet.severityOnProxmoxVe()) {
        sheet.addIssue("C18", *severity, line, votequorumManual,
                       Message::tr("two_node is incompatible with Proxmox VE HA"),
                       Message::tr("Proxmox VE only: nodes self-fence when they lose quorum, which "
                                   "never happens with two_node"));
        sheet.attachFix(u"quorum.two_node"_s, u"0"_s);
    }
    if (conf.find(u"quorum.wait_for_all") && !conf.isOn(u"quorum.wait_for_all")) {
        sheet.addIssue(
            "C19", Severity::Error, sheet.place(u"quorum.wait_for_all"), votequorumManual,
            Message::tr("wait_for_all is disabled while two_node is set"),
            Message::tr(
                "a node that boots alone fences its peer, which then does the same (fence loop)"));
        sheet.attachFix(u"quorum.wait_for_all"_s, u"1"_s);
    }
    if (conf.isOn(u"quorum.auto_tie_breaker")) {
        sheet.addIssue("C17", Severity::Warning, line, votequorumManual,
                       Message::tr("corosync ignores two_node when auto_tie_breaker is set"));
    } else if (sheet.nodes.size() > 2) {
        sheet.addIssue(
            "C35", Severity::Error, line, votequorumManual,
            Message::tr("two_node is set with more than two nodes"),
            Message::tr("two partitions of the cluster can have quorum at the same time"));
        sheet.attachFix(u"quorum.two_node"_s, u"0"_s);
    }
}

bool waitsForAll(const CorosyncText &conf)
{
    return conf.isOn(conf.find(u"quorum.wait_for_all") ? u"quorum.wait_for_all"
                                                       : u"quorum.two_node");
}

Message loneNodeReason(const CorosyncSheet &sheet)
{
    if (sheet.conf.isOn(u"quorum.auto_tie_breaker"))
        return Message::tr(
            "if the tie breaker node fails, the other loses quorum: add a quorum server");
    if (sheet.context.byPacemaker)
        return Message::tr("if one node fails, the other loses quorum, and takes over only if "
                           "no-quorum-policy is “ignore”: set two_node, or add a quorum server");
    return Message::tr(
        "if one node fails, the other loses quorum and also stops: add a quorum server");
}

void checkExpectedVotes(CorosyncSheet &sheet, const ConfiguredVotes &votes)
{
    const CorosyncText &conf = sheet.conf;
    const TextRange line
        = votes.expected > 0 ? sheet.place(u"quorum.expected_votes") : sheet.head(u"quorum");
    const qint64 total = votes.total();
    const bool hasDevice = conf.has(u"quorum.device");
    const qint64 neededAtStart = waitsForAll(conf) ? votes.expected : votes.quorum();
    // A partition that starts alone counts only expected_votes, not the votes of the other nodes.
    if (votes.expected > 0 && 2 * ((votes.expected / 2) + 1) <= total
        && !(hasDevice && votes.expected - votes.device < 2)) {
        sheet.addIssue(
            "C35", Severity::Error, line, votequorumManual,
            Message::tr("expected_votes is %1, but the cluster has %2 votes",
                        {votes.expected, total}),
            Message::tr("two partitions of the cluster can have quorum at the same time"));
        sheet.attachFix(u"quorum.expected_votes"_s, QString::number(total));
    } else if (neededAtStart > total) {
        sheet.addIssue("C35", Severity::Error, line, votequorumManual,
                       Message::tr("quorum requires %1 votes, but the cluster has %2: check "
                                   "expected_votes and quorum_votes",
                                   {neededAtStart, total}),
                       Message::tr("the cluster has no quorum after its next start"));
    } else if (sheet.nodes.size() == 2 && !hasDevice && !conf.isOn(u"quorum.two_node")) {
        sheet.addIssue("C35", Severity::Warning, sheet.head(u"quorum"), votequorumManual,
                       Message::tr("two nodes without a quorum server"), loneNodeReason(sheet));
    } else if (votes.expected > total) {
        sheet.addIssue("C35", Severity::Warning, line, votequorumManual,
                       Message::tr("expected_votes is %1, but the cluster has %2 votes",
                                   {votes.expected, total}));
    }
}

void checkVotequorum(CorosyncSheet &sheet, const ConfiguredVotes &votes)
{
    const CorosyncText &conf = sheet.conf;
    if (conf.value(u"quorum.provider").isEmpty()) {
        sheet.addIssue(
            "C35", Severity::Error, sheet.head(u"quorum"), votequorumManual,
            Message::tr("the quorum section does not set provider: corosync_votequorum"),
            Message::tr("votes are not counted, so both nodes keep running after a network split"));
        return sheet.attachFix(u"quorum.provider"_s, u"corosync_votequorum"_s);
    }
    if (conf.isOn(u"quorum.auto_tie_breaker") && conf.isOn(u"quorum.last_man_standing")
        && votes.nodes % 2 != 0 && !waitsForAll(conf))
        sheet.refuse("C35", sheet.place(u"quorum.auto_tie_breaker"),
                     Message::tr("with an odd number of votes, auto_tie_breaker and "
                                 "last_man_standing require wait_for_all"));
    if (!sheet.nodes.isEmpty())
        checkExpectedVotes(sheet, votes);
    else if (votes.expected == 0)
        sheet.refuse("C35", sheet.head(u"quorum"),
                     Message::tr("without a nodelist, quorum requires expected_votes"));
}
} // namespace

void checkCorosyncQuorum(CorosyncSheet &sheet)
{
    const ConfiguredVotes votes = configuredVotes(sheet.conf);
    if (sheet.conf.has(u"quorum.device"))
        checkDevice(sheet, votes);
    if (sheet.conf.isOn(u"quorum.two_node"))
        checkTwoNode(sheet);
    if (sheet.isWhole())
        checkVotequorum(sheet, votes);
}
} // namespace Core
