// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/clustersteps.h"

#include "core/action/configuration/nodeconffile.h"
#include "core/setup/corosyncchange.h"
#include "core/setup/setupsteps.h"
#include "core/setup/standbyjoin.h"
#include "core/setup/surveyscript.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
const QString authkeyPath = u"/etc/corosync/authkey"_s;

// An old CIB could override the new cluster's, so it is moved aside. Nothing is deleted.
constexpr auto resetScript = R"sh(systemctl disable --now pacemaker corosync || exit
backup=/var/backups/binome-$(date +%Y%m%d-%H%M%S)
mkdir -p -m 700 "$backup" || exit
for file in /var/lib/pacemaker/cib/* /etc/corosync/corosync.conf; do
  [ ! -e "$file" ] || mv "$file" "$backup" || exit
done)sh";

constexpr auto isResetScript = R"(! pidof corosync pacemakerd && ! ls /var/lib/pacemaker/cib/* &&
! test -e /etc/corosync/corosync.conf)";

Step resetClusterConfigStep(const NodeName &node, Message title)
{
    return stepWithStateTests(
        {.title = std::move(title), .copies = CopyEffects::none(), .timeout = 5min},
        {{node, visibleScript(resetScript)}},
        {{node, visibleScript(isResetScript),
          Message::tr("The cluster services on %1 did not stop.", {node.text()})}});
}

Step createKeyStep(const NodeName &node)
{
    return stepWithStateTests({.title = Message::tr("Create the corosync key on %1", {node.text()}),
                               .copies = CopyEffects::none()},
                              {{node, commandLine({u"corosync-keygen"_s})}},
                              {{node, commandLine({u"test"_s, u"-s"_s, authkeyPath}),
                                Message::tr("%1 has no corosync key.", {node.text()})}});
}

Step copyKeyStep(const NodeName &from, const NodeName &to)
{
    const auto copy = [=](Shell &shell) {
        return readSecretFile(shell, from, authkeyPath).and_then([&](const QByteArray &key) {
            return runExpectingSuccess(shell, to, writeCommand({to, authkeyPath, key, u"400"_s}));
        });
    };
    const auto verify = [=](Shell &shell) {
        return fileChecksumOn(shell, from, authkeyPath).and_then([&](const QByteArray &sum) {
            return verifyFileChecksum(shell, to, authkeyPath, sum,
                                      Message::tr("The nodes have different corosync keys."));
        });
    };
    return {{.title = Message::tr("Copy the corosync key to %1", {to.text()}),
             .copies = CopyEffects::none(),
             .preview = previewOn(from, commandLine({u"cat"_s, authkeyPath})) + u'\n'
                 + previewOn(to, writeCommand({to, authkeyPath, {}, u"400"_s}))},
            copy,
            verify};
}

Step startClusterServiceStep(const QList<NodeName> &nodes, const QString &service,
                             const char *readyScript, const Message &otherwise)
{
    QList<MachineCommand> commands;
    QList<StateTest> tests;
    for (const NodeName &node : nodes) {
        commands.append({node, commandLine({u"systemctl"_s, u"enable"_s, u"--now"_s, service})});
        tests.append({node, visibleScript(readyScript), otherwise});
    }
    const Message title = nodes.size() > 1
        ? Message::tr("Start %1 on both nodes", {service})
        : Message::tr("Start %1 on %2", {service, nodes.first().text()});
    return stepWithStateTests({.title = title, .copies = CopyEffects::none(), .timeout = 5min},
                              commands, tests);
}

constexpr auto twoMembersScript = R"(corosync-quorumtool -s | grep '^Nodes: *2$')";
constexpr auto twoOnlineScript
    = R"sh([ "$(crm_mon --output-as=xml -1 | grep -c ' online="true".* type="member"')" = 2 ])sh";
} // namespace

Step startCorosyncStep(const QList<NodeName> &nodes)
{
    return startClusterServiceStep(
        nodes, u"corosync"_s, twoMembersScript,
        Message::tr("The nodes do not see each other in corosync. Check that UDP ports 5405 to "
                    "5412 are open between them."));
}

Step startPacemakerStep(const QList<NodeName> &nodes)
{
    return startClusterServiceStep(nodes, u"pacemaker"_s, twoOnlineScript,
                                   Message::tr("Pacemaker does not show both nodes online. Check "
                                               "“journalctl -u pacemaker” on each node."));
}

std::vector<Step> copyClusterFilesSteps(const SetupState &state, const NodeName &joining)
{
    const NodeName &source = state.spec.peerOf(joining).name;
    std::vector<Step> steps{resetClusterConfigStep(
        joining, Message::tr("Stop Debian's default cluster on %1", {joining.text()}))};
    if (state.of(source).has("authkey"))
        steps.push_back(copyKeyStep(source, joining));
    steps.push_back(
        writeStep({joining, corosyncConfPath.toString(), state.of(source).corosyncConf}, {}));
    return steps;
}

std::vector<Step> createClusterSteps(const SetupState &state)
{
    const SetupSpec &spec = state.spec;
    const NodeName source = spec.nodes[state.isConfigured(spec.nodes[1].name)].name;
    const NodeName other = spec.peerOf(source).name;
    const QByteArray conf
        = state.isConfigured(source) ? state.of(source).corosyncConf : initialCorosyncConf(spec);
    QList<NodeName> joining = spec.nodeNames();
    joining.removeIf([&state](const NodeName &node) { return state.isConfigured(node); });

    std::vector<Step> steps;
    for (const NodeName &node : std::as_const(joining))
        steps.push_back(resetClusterConfigStep(
            node, Message::tr("Stop Debian's default cluster on %1", {node.text()})));
    // The key comes before corosync.conf, because that file marks a node as configured.
    if (!state.isConfigured(source))
        steps.push_back(createKeyStep(source));
    if (joining.contains(other) && (joining.contains(source) || state.of(source).has("authkey")))
        steps.push_back(copyKeyStep(source, other));
    for (const NodeName &node : std::as_const(joining))
        steps.push_back(writeStep({node, corosyncConfPath.toString(), conf}, {}));
    // Pacemaker fences a peer that it does not find at startup, so it starts last.
    steps.push_back(startCorosyncStep(spec.nodeNames()));
    if (const NodeName blank = nodeJoiningInStandby(state); !blank.isEmpty())
        append(steps, standbyBeforeJoinSteps(state, blank));
    steps.push_back(startPacemakerStep(spec.nodeNames()));
    steps.back().info.starts.haGuests
        = state.of(source).has("stored-resources") || state.of(other).has("stored-resources");
    return steps;
}

std::vector<Step> removeClusterSteps(const SetupSpec &spec)
{
    std::vector<Step> steps;
    for (const NodeName &node : spec.nodeNames())
        steps.push_back(resetClusterConfigStep(
            node, Message::tr("Stop the cluster on %1 and back up its files", {node.text()})));
    steps.front().info.pointOfNoReturn = true;
    return steps;
}
} // namespace Core
