// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/quorumsteps.h"

#include "core/setup/setupsteps.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr auto voteArrivalTimeout = 30s;
// The certificate tools generate RSA keys, and sync their database many times.
constexpr auto certificateToolTimeout = 10min;
const QString nodeDatabase = u"/etc/corosync/qdevice/net/nssdb/"_s;
const QString serverDatabase = u"/etc/corosync/qnetd/nssdb/"_s;

// On Debian, the daemon reads its database through its group.
constexpr auto startQnetdScript = R"(db=/etc/corosync/qnetd/nssdb
if [ ! -s $db/qnetd-cacert.crt ]; then
  corosync-qnetd-certutil -i -G || exit
  ! getent group coroqnetd >/dev/null || chgrp coroqnetd $db $db/*.db || exit
fi
corosync-qnetd-tool -s || systemctl enable --now corosync-qnetd)";

constexpr auto moveDatabaseScript = R"sh(db=/etc/corosync/qdevice/net/nssdb
[ ! -e $db ] || mv $db "$db-$(date +%Y%m%d-%H%M%S)")sh";

constexpr auto leaveServerScript = R"sh(corosync-quorumtool -s | grep -q '^Nodes: *2$' ||
  { echo 'The other node is not a member' >&2; exit 1; }
systemctl stop corosync-qdevice)sh";

// Runs a command with standard input as a private file, whose name is its last argument.
constexpr auto withFileScript = R"sh(file=$(mktemp) || exit
trap 'rm -f "$file"' EXIT
trap 'exit 1' HUP INT PIPE TERM
cat >"$file" && "$@" "$file")sh";

// A command and its input file, which comes from another machine.
struct CertificateTask {
    NodeName on;
    QStringList words;
    NodeName from = {};
    QString file = {};

    QString preview() const
    {
        const QString line = previewOn(on, commandLine(words));
        return file.isEmpty() ? line : u"%1 <%2:%3>"_s.arg(line, from.text(), file);
    }

    Expected<void> run(Shell &shell) const
    {
        const auto runTool = [&](Command command) {
            command.timeout = certificateToolTimeout;
            return runExpectingSuccess(shell, on, command);
        };
        if (file.isEmpty())
            return runTool(commandLine(words));
        return readSecretFile(shell, from, file).and_then([&](const QByteArray &content) {
            Command command = shellCommand(withFileScript, words, content);
            command.shownAs = previewOf(commandLine(words));
            return runTool(command);
        });
    }
};

QList<CertificateTask> certificateTasks(const SetupSpec &spec, const QString &name)
{
    const QString tool = u"corosync-qdevice-net-certutil"_s;
    const NodeName &server = spec.quorumServer;
    const NodeName &first = spec.nodes[0].name;
    const NodeName &second = spec.nodes[1].name;
    const QString authority = serverDatabase + u"qnetd-cacert.crt"_s;
    return {
        {first, {tool, u"-i"_s, u"-c"_s}, server, authority},
        {second, {tool, u"-i"_s, u"-c"_s}, server, authority},
        {first, {tool, u"-r"_s, u"-n"_s, name}},
        {server,
         {u"corosync-qnetd-certutil"_s, u"-s"_s, u"-n"_s, name, u"-c"_s},
         first,
         nodeDatabase + u"qdevice-net-node.crq"_s},
        {first, {tool, u"-M"_s, u"-c"_s}, server, serverDatabase + u"cluster-%1.crt"_s.arg(name)},
        {second, {tool, u"-m"_s, u"-c"_s}, first, nodeDatabase + u"qdevice-net-node.p12"_s}};
}

QList<StateTest> testsOnBothNodes(const SetupSpec &spec, const Command &command,
                                  const Message &otherwise)
{
    return {{spec.nodes[0].name, command, otherwise}, {spec.nodes[1].name, command, otherwise}};
}

// The daemons stop first. They fail if their section disappears, and leave a stale device behind.
Step qdeviceRollbackStep(const SetupSpec &spec, const QByteArray &conf, CorosyncHome home)
{
    QList<MachineCommand> commands;
    for (const NodeName &node : spec.nodeNames())
        commands.append({node, visibleScript("systemctl disable --now corosync-qdevice")});
    commands << replaceCorosyncConfCommands(spec, conf, home);
    return stepWithStateTests(
        {.copies = CopyEffects::none(), .timeout = 60s}, commands,
        testsOnBothNodes(spec,
                         visibleScript("corosync-quorumtool -s | grep '^Expected votes: *2$'"),
                         Message::tr("The quorum server did not vote, and the previous "
                                     "configuration could not be restored. Both nodes must stay "
                                     "up. Undo this stage now.")));
}

// A daemon that cannot be started must not keep the other node from getting its vote.
Expected<void> runOnEveryNode(Shell &shell, const QList<MachineCommand> &commands)
{
    Expected<void> result;
    for (const MachineCommand &command : commands) {
        if (const Expected<void> done = runExpectingSuccess(shell, command.on, command.command);
            !done && result)
            result = done;
    }
    return result;
}

// A node without its peer depends on the quorum server's vote, so its daemon must keep running.
Expected<void> rollBackQdeviceConfig(Shell &shell, const SetupSpec &spec, const Step &fallback)
{
    const QList<StateTest> together = testsOnBothNodes(
        spec, visibleScript("corosync-quorumtool -s | grep '^Nodes: *2$'"),
        Message::tr("A node is missing, so the new configuration was kept. Run this stage again "
                    "when both nodes are online."));
    return awaitTests(shell, together, 3s)
        .and_then([&] { return fallback.execute(shell); })
        .and_then([&] { return fallback.verify(shell); });
}
} // namespace

Step startQnetdStep(const SetupSpec &spec)
{
    const NodeName &server = spec.quorumServer;
    return stepWithStateTests(
        {.title = Message::tr("Start corosync-qnetd on %1", {server.text()}),
         .copies = CopyEffects::none(),
         .timeout = certificateToolTimeout},
        {{server, visibleScript(startQnetdScript)}},
        {{server, visibleScript("corosync-qnetd-tool -s"),
          Message::tr("corosync-qnetd is not responding on %1", {server.text()})}});
}

Step checkQnetdReachableStep(const SetupSpec &spec)
{
    const Command connect
        = visibleScript(R"(timeout 15 bash -c ': </dev/tcp/$0/5403' "$1")", {spec.quorumAddress});
    QList<StateTest> tests;
    QStringList preview;
    for (const NodeName &node : spec.nodeNames()) {
        tests.append({node, connect,
                      Message::tr("%1 cannot connect to TCP port 5403 of %2. Check the address "
                                  "and the firewall.",
                                  {node.text(), spec.quorumAddress})});
        preview << previewOn(node, connect);
    }
    return readOnlyStep({.title = Message::tr("Check that both nodes reach the quorum server"),
                         .copies = CopyEffects::none(),
                         .preview = preview.join(u'\n')},
                        [tests](Shell &shell) { return awaitTests(shell, tests, 3s); });
}

Step certificatesStep(const SetupSpec &spec, const QString &clusterName)
{
    const Command move = visibleScript(moveDatabaseScript);
    const QList<CertificateTask> tasks = certificateTasks(spec, clusterName);
    Step step = stepWithStateTests({.title = Message::tr("Create the certificates"),
                                    .copies = CopyEffects::none(),
                                    .timeout = 30min},
                                   {{spec.nodes[0].name, move}, {spec.nodes[1].name, move}}, {});
    for (const CertificateTask &task : tasks)
        step.info.preview += u'\n' + task.preview();
    step.execute = [moveAside = step.execute, tasks](Shell &shell) {
        Expected<void> done = moveAside(shell);
        for (auto task = tasks.begin(); done && task != tasks.end(); ++task)
            done = task->run(shell);
        return done;
    };
    const QList<StateTest> valid = testsOnBothNodes(
        spec, visibleScript(R"(certutil -V -u C -n 'Cluster Cert' -d "$1")", {nodeDatabase}),
        Message::tr("The new certificate is not valid on both nodes. Check the clocks of all "
                    "three machines."));
    step.verify = [valid](Shell &shell) { return awaitTests(shell, valid, 10s); };
    return step;
}

Step enableQdeviceStep(const SetupSpec &spec, const QList<NodeName> &nodes,
                       const QByteArray &fallbackConf, CorosyncHome home)
{
    QList<MachineCommand> commands;
    for (const NodeName &node : nodes)
        commands.append({node,
                         visibleScript("systemctl enable corosync-qdevice && "
                                       "systemctl restart corosync-qdevice")});
    // With only one daemon running, that node already shows 3 of 3 votes.
    const QList<StateTest> votes = testsOnBothNodes(
        spec, visibleScript("corosync-quorumtool -s | grep -c ' A,V,' | grep -x 2"),
        Message::tr("At least one node has no vote from the quorum server. Check “journalctl -u "
                    "corosync-qdevice” on each node."));
    Step step
        = stepWithStateTests({.title = Message::tr("Start corosync-qdevice and wait for its vote"),
                              .copies = CopyEffects::none(),
                              .timeout = 15min,
                              .pointOfNoReturn = true},
                             commands, {});
    step.execute = [commands](Shell &shell) { return runOnEveryNode(shell, commands); };
    step.verify = [votes](Shell &shell) { return awaitTests(shell, votes, voteArrivalTimeout); };
    if (fallbackConf.isEmpty())
        return step;
    const Step fallback = qdeviceRollbackStep(spec, fallbackConf, home);
    step.info.title = Message::tr("Start corosync-qdevice, and roll back on failure");
    step.info.preview += u"\n# undo:\n"_s + fallback.info.preview;
    step.execute = [start = step.execute, voted = step.verify, spec, fallback](Shell &shell) {
        const Expected<void> started = start(shell).and_then([&] { return voted(shell); });
        if (started)
            return started;
        return rollBackQdeviceConfig(shell, spec, fallback).and_then([&]() -> Expected<void> {
            return failure(ErrorKind::CommandFailed,
                           Message::tr("The previous configuration was restored. %1",
                                       {MessageList{started.error().what}}),
                           started.error().detail);
        });
    };
    return step;
}

Step disableQdeviceStep(const SetupSpec &spec)
{
    const Command stop = visibleScript("systemctl disable --now corosync-qdevice");
    return stepWithStateTests({.title = Message::tr("Stop corosync-qdevice on both nodes"),
                               .copies = CopyEffects::none(),
                               .pointOfNoReturn = true},
                              {{spec.nodes[0].name, stop}, {spec.nodes[1].name, stop}},
                              testsOnBothNodes(spec, visibleScript("! pidof corosync-qdevice"),
                                               Message::tr("corosync-qdevice is still running.")));
}

Step leaveQuorumServerStep(const SetupSpec &spec)
{
    const Command leave = visibleScript(leaveServerScript);
    return stepWithStateTests({.title = Message::tr("Stop corosync-qdevice on both nodes"),
                               .copies = CopyEffects::none(),
                               .timeout = 2min},
                              {{spec.nodes[0].name, leave}, {spec.nodes[1].name, leave}},
                              testsOnBothNodes(spec, visibleScript("! pidof corosync-qdevice"),
                                               Message::tr("corosync-qdevice is still running.")));
}
} // namespace Core
