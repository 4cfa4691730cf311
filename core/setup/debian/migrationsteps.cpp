// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/debian/migrationsteps.h"

#include "core/setup/setupsteps.h"

#include <QRegularExpression>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr auto createKeyScript = R"sh(key=/etc/binome/migration-key
[ -s $key ] || { mkdir -p /etc/binome && ssh-keygen -q -t ed25519 -N '' -C '' -f $key; } || exit
ssh-keygen -y -f $key)sh";

// The file is only appended to: a mistake in it would lock the administrator out.
constexpr auto authorizeScript
    = R"sh(umask 077; mkdir -p ~root/.ssh; file=~root/.ssh/authorized_keys
grep -qsxF "$1" "$file" || printf '\n%s\n' "$1" >>"$file" || exit
cat /etc/ssh/ssh_host_ed25519_key.pub && sshd -T | grep -m 1 '^port ')sh";

constexpr auto sshConfigTemplate = R"(Host binome-peer
    HostName %1
    Port %2
    User root
    IdentityFile /etc/binome/migration-key
    IdentitiesOnly yes
    HostKeyAlias binome-peer
    UserKnownHostsFile /etc/binome/migration-hosts
    StrictHostKeyChecking yes
    BatchMode yes
    ConnectTimeout 10
)";
constexpr auto sshConfigPath = "/etc/ssh/ssh_config.d/binome.conf";

constexpr auto revokeLoginScript = R"sh(file=~root/.ssh/authorized_keys
[ ! -e "$file" ] || sed -i --follow-symlinks '/ binome-migration$/d' "$file")sh";
constexpr auto removeOwnKeyScript
    = "rm -f /etc/ssh/ssh_config.d/binome.conf /etc/binome/migration-*";

constexpr auto recordMigrationScript
    = R"sh(job=$(LC_ALL=C virsh --connect qemu:///system domjobinfo --completed --keep-completed "$1")
echo "$job" | grep 'Incoming migration' || { echo "$1 was restarted instead of migrated" >&2; exit 1; }
pause=$(echo "$job" | awk '/^Total downtime:/ { print $3 }')
crm_attribute --node "$2" --name binome-migration-test --update "$1 ${pause:-unknown}")sh";

// Only the key itself is taken from a node's output, never options or further lines.
Expected<QString> extractPublicKey(const CommandOutput &output)
{
    static const QRegularExpression key(uR"(\Assh-ed25519 [A-Za-z0-9+/=]{68})"_s);
    const QString found = key.match(QString::fromUtf8(output.out)).captured();
    if (found.isEmpty())
        return failure(ErrorKind::ParseFailed, Message::tr("The node returned no Ed25519 key."));
    return found;
}

StateTest loginIsRevokedTest(const NodeName &node)
{
    return {node, visibleScript("! grep -s ' binome-migration$' ~root/.ssh/authorized_keys"),
            Message::tr("%1 was not changed.", {u"authorized_keys"_s})};
}

Command authorizeCommand(const SetupNode &from, const QString &key)
{
    return visibleScript(
        authorizeScript,
        {u"restrict,from=\"%1\" %2 binome-migration"_s.arg(from.replicationAddress, key)});
}

NewFile sshConfigFile(const SetupNode &from, const SetupNode &to, int port)
{
    return {from.name, QString::fromLatin1(sshConfigPath),
            QString::fromLatin1(sshConfigTemplate).arg(to.replicationAddress).arg(port).toUtf8()};
}

NewFile knownHostsFile(const SetupNode &from, const QString &hostKey)
{
    return {from.name, u"/etc/binome/migration-hosts"_s, "binome-peer " + hostKey.toUtf8() + '\n'};
}

Expected<void> allowLogin(Shell &shell, const SetupNode &from, const SetupNode &to)
{
    const Expected<CommandOutput> host
        = runChecked(shell, from.name, visibleScript(createKeyScript))
              .and_then(extractPublicKey)
              .and_then([&](const QString &key) {
                  return runChecked(shell, to.name, authorizeCommand(from, key));
              });
    const Expected<QString> hostKey = host.and_then(extractPublicKey);
    if (!hostKey)
        return tl::unexpected(hostKey.error());
    const int port = QString::fromUtf8(host->out).section(u"\nport "_s, 1).toInt();
    return runExpectingSuccess(shell, from.name, writeCommand(knownHostsFile(from, *hostKey)))
        .and_then([&] {
            return runExpectingSuccess(shell, from.name,
                                       writeCommand(sshConfigFile(from, to, port)));
        });
}
} // namespace

Step allowLoginStep(const SetupSpec &spec, const NodeName &from)
{
    const SetupNode &source = spec.node(from);
    const SetupNode &target = spec.peerOf(from);
    QStringList preview{previewOn(from, visibleScript(createKeyScript)),
                        previewOn(target.name, authorizeCommand(source, u"PUBLIC-KEY"_s))};
    for (const NewFile &file :
         {knownHostsFile(source, u"HOST-KEY"_s), sshConfigFile(source, target, 22)})
        preview << previewOn(from, writeCommand(file)) << fileDiff(file.path, {}, file.content);
    const StateTest works{
        from, visibleScript(R"(ssh -n binome-peer uname -n | grep -Fx "$1")", {target.name.text()}),
        Message::tr("%1 cannot log in to %2 at %3. Allow root logins with a key in sshd_config.",
                    {from.text(), target.name.text(), target.replicationAddress})};
    return {{.title = Message::tr("Allow %1 to log in to %2", {from.text(), target.name.text()}),
             .copies = CopyEffects::none(),
             .preview = preview.join(u'\n'),
             .timeout = 2min},
            [=](Shell &shell) { return allowLogin(shell, source, target); },
            [works](Shell &shell) { return awaitTests(shell, {works}, 0s); }};
}

Step revokeLoginStep(const NodeName &node)
{
    return stepWithStateTests(
        {.title = Message::tr("Revoke the old migration key on %1", {node.text()}),
         .copies = CopyEffects::none()},
        {{node, visibleScript(revokeLoginScript)}}, {loginIsRevokedTest(node)});
}

Step removeLoginStep(const NodeName &node)
{
    return stepWithStateTests(
        {.title = Message::tr("Remove the migration keys from %1", {node.text()}),
         .copies = CopyEffects::none()},
        {{node, visibleScript(revokeLoginScript)}, {node, visibleScript(removeOwnKeyScript)}},
        {loginIsRevokedTest(node)});
}

Step setLiveMigrationStep(const SetupSpec &spec, bool enabled)
{
    const NodeName node = spec.nodes[0].name;
    const QString name = FirstGuest(spec).name;
    const QStringList arguments{name, enabled ? u"true"_s : u"false"_s};
    return stepWithStateTests(
        {.title = enabled ? Message::tr("Enable live migration for %1", {name})
                          : Message::tr("Disable live migration for %1", {name}),
         .copies = CopyEffects::none()},
        {{node,
          visibleScript(
              R"(crm_resource --resource "$1" --meta --set-parameter allow-migrate --parameter-value "$2")",
              arguments)}},
        {{node,
          visibleScript(
              R"(crm_resource --resource "$1" --meta --get-parameter allow-migrate | grep -x "$2")",
              arguments),
          Message::tr("%1 was not changed.", {u"allow-migrate"_s})}});
}

Step recordMigrationStep(const FirstGuest &guest, const NodeName &target)
{
    const QStringList arguments{guest.name, target.text()};
    return stepWithStateTests(
        {.title = Message::tr("Verify the live migration and record the result"),
         .copies = CopyEffects::none(),
         .timeout = 1min},
        {{target, visibleScript(recordMigrationScript, arguments)}},
        {{target,
          visibleScript(
              R"(crm_attribute --node "$2" --name binome-migration-test --query --quiet | grep "^$1 ")",
              arguments),
          Message::tr("The test was not recorded in the CIB.")}});
}

Step clearMigrationTestStep(const SetupSpec &spec, const QString &attribute)
{
    QList<MachineCommand> commands;
    QList<StateTest> tests;
    for (const NodeName &node : spec.nodeNames()) {
        const QStringList arguments{node.text(), attribute};
        commands.append(
            {node, visibleScript(R"(crm_attribute --node "$1" --name "$2" --delete)", arguments)});
        tests.append(
            {node,
             visibleScript(
                 R"(crm_attribute --node "$1" --name "$2" --query --quiet --default none | grep -x none)",
                 arguments),
             Message::tr("%1 is still in the CIB.", {attribute})});
    }
    return stepWithStateTests({.title = Message::tr("Remove the test result from the CIB"),
                               .copies = CopyEffects::none()},
                              commands, tests);
}
} // namespace Core
