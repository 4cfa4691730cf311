// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/node/drillnetwork.h"

#include "core/base/nodescript.h"
#include "core/model/facts/links.h"
#include "core/model/facts/quorumnode.h"

namespace Core
{
using namespace std::chrono_literals;

namespace
{
// Exit statuses with which the scripts report that they changed nothing.
constexpr int noTimer = 75;
struct Refusal {
    int code;
    const char *text;
};
constexpr Refusal refusals[] = {
    {65,
     QT_TRANSLATE_NOOP("Core",
                       "%1 does not reach %3 through %2, so disabling that interface would not "
                       "isolate it. Nothing was changed")},
    {66, QT_TRANSLATE_NOOP("Core", "%2 on %1 has no uplink port. Nothing was changed")},
    {67,
     QT_TRANSLATE_NOOP("Core",
                       "Taking down %2 on %1 would remove IPv6 addresses or routes in custom "
                       "tables until the next boot. Nothing was changed")},
    {noTimer,
     QT_TRANSLATE_NOOP(
         "Core",
         "The process that restores the network is not running on %1. Nothing was changed")},
};

// $1 is the timer, followed by the ports. The reply is sent first, as it may use one of them.
constexpr auto downScript = R"script(t=$1
kill -0 "$t" || exit 75
setsid sh -c 't=$1
shift
sleep 1
kill -0 "$t" || exit
for p; do ip link set dev "$p" down; done' sh "$@" </dev/null >/dev/null 2>&1 &)script";

Command labeledScriptCommand(const QString &script, const QStringList &args, const QString &shownAs)
{
    Command command = scriptCommand(script, args);
    command.shownAs = shownAs;
    return command;
}

tl::unexpected<Error> networkCutError(const NetworkCut &cut, const CommandOutput &output)
{
    const QString errorText = QString::fromUtf8(output.err).trimmed();
    const QList<Argument> names{cut.node.text(), cut.interface, errorText};
    for (const Refusal &refusal : refusals) {
        if (refusal.code == output.exitCode)
            return refused(message(refusal.text, names));
    }
    return failure(
        ErrorKind::CommandFailed,
        Message::tr("%1 could not be prepared for the network outage. Nothing was changed", names),
        errorText);
}

QStringList otherLinkAddresses(const Machine &machine)
{
    QStringList addresses;
    const CorosyncLinks links = machine.corosyncLinks.value.value_or(CorosyncLinks());
    for (const CorosyncPeer &peer : links.peers) {
        for (const CorosyncLink &link : peer.links.mid(1))
            addresses << link.to;
    }
    return addresses;
}

QString blockedLinksPreview(const NetworkCut &cut)
{
    QString lines;
    for (const QString &address : cut.otherLinks)
        lines += QStringLiteral("ip rule add to %1 ipproto udp blackhole\n").arg(address);
    return lines;
}
} // namespace

Expected<NetworkCut> networkCutOf(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const Machine machine = snapshot.machines.value(node);
    const Machine peer = snapshot.machines.value(peerOf(snapshot, node));
    const NetInterfaces *interfaces = freshFact(machine, machine.interfaces);
    const QuorumState *quorum = freshFact(machine, machine.quorum);
    const QuorumState *others = freshFact(peer, peer.quorum);
    const IscsiSessions *disks = freshFact(machine, machine.iscsiSessions);
    NetworkCut cut{.node = node, .otherLinks = otherLinkAddresses(machine)};
    for (const NetInterface &candidate : interfaces ? *interfaces : NetInterfaces()) {
        if (quorum && candidate.addresses.contains(clusterAddresses(machine).value(0)))
            cut.interface = candidate.name;
    }
    if (cut.interface.isEmpty() || !quorum || !others || clusterAddresses(peer).isEmpty()
        || cut.otherLinks.contains(QString()))
        return refused(
            Message::tr("The cluster network interface of %1 is unknown", {node.text()}));
    cut.over << clusterAddresses(peer).constFirst();
    if (const ConfiguredNode *third = quorumNodeOf(snapshot)) {
        cut.over << third->address;
        return cut;
    }
    if (snapshot.configuration && snapshot.configuration->quorumServer) {
        cut.over << snapshot.configuration->quorumServer->host;
        return cut;
    }
    if (quorum->quorumDeviceVotes.value_or(0) > 0 && (!disks || disks->isEmpty()))
        return refused(Message::tr("%1 may still reach the quorum disk while its network is down, "
                                   "so the nodes could fence each other",
                                   {node.text()}));
    for (const IscsiSession &disk : disks ? *disks : IscsiSessions())
        cut.over << disk.portal.left(disk.portal.lastIndexOf(u':')).remove(u'[').remove(u']');
    return cut;
}

QString networkCutPreview(const NetworkCut &cut)
{
    return blockedLinksPreview(cut) + QStringLiteral("ip link set %1 down").arg(cut.interface);
}

ClusterSnapshot withOnlyFirstLink(ClusterSnapshot snapshot)
{
    for (Machine &machine : snapshot.machines) {
        if (!machine.corosyncLinks.value)
            continue;
        for (CorosyncPeer &peer : machine.corosyncLinks.value->peers)
            peer.links = peer.links.mid(0, 1);
    }
    return snapshot;
}

Expected<NetworkTimer> startNetworkRestoreTimer(Shell &shell, const NetworkCut &cut)
{
    const QString seconds = QString::number(cut.lasts.count());
    const Expected<CommandOutput> output
        = shell.run(cut.node,
                    labeledScriptCommand(
                        nodeScript(QStringLiteral("network-timer.sh")),
                        QStringList{cut.interface, seconds} + cut.over,
                        QStringLiteral("sleep %1; ip link set %2 up").arg(seconds, cut.interface)));
    if (!output)
        return tl::unexpected(output.error());
    QStringList fields
        = QString::fromUtf8(output->out).simplified().split(u' ', Qt::SkipEmptyParts);
    if (output->exitCode != 0 || fields.size() < 2)
        return networkCutError(cut, *output);
    return NetworkTimer{fields.takeFirst(), fields};
}

Expected<void> checkTimerRunning(Shell &shell, const NodeName &node, const NetworkTimer &timer)
{
    const Command command{QStringLiteral("kill"), {QStringLiteral("-0"), timer.process}};
    const Expected<CommandOutput> output = shell.run(node, command);
    if (!output)
        return tl::unexpected(output.error());
    return output->exitCode == 0 ? Expected<void>()
                                 : networkCutError({node, {}, {}}, {noTimer, {}, output->err});
}

Expected<void> blockOtherLinks(Shell &shell, const NetworkCut &cut, const NetworkTimer &timer)
{
    if (cut.otherLinks.isEmpty())
        return {};
    const Expected<CommandOutput> output
        = shell.run(cut.node,
                    labeledScriptCommand(nodeScript(QStringLiteral("drill-links.sh")),
                                         QStringList{timer.process} + cut.otherLinks,
                                         blockedLinksPreview(cut).trimmed()));
    if (!output)
        return tl::unexpected(output.error());
    return output->exitCode == 0 ? Expected<void>() : networkCutError(cut, *output);
}

Expected<void> takePortsDown(Shell &shell, const NodeName &node, const NetworkTimer &timer)
{
    const Expected<CommandOutput> output
        = shell.run(node,
                    labeledScriptCommand(
                        QString::fromLatin1(downScript), QStringList{timer.process} + timer.ports,
                        QStringLiteral("ip link set %1 down").arg(timer.ports.join(u' '))));
    if (!output)
        return tl::unexpected(output.error());
    if (output->exitCode != 0)
        return networkCutError({node, {}, {}}, *output);
    return {};
}
} // namespace Core
