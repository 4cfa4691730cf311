// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve/pvejoinsteps.h"

#include "core/clusterconf/corosyncfacts.h"
#include "core/clusterconf/corosyncrecipes.h"
#include "core/setup/pve/maintenancejoin.h"
#include "core/setup/pve/pvecommands.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr auto quorateScript = R"(grep '"quorate": 1' /etc/pve/.members)";

// The joining node creates its certificate once it has quorum.
constexpr auto joinedScript = R"sh(grep '"quorate": 1' /etc/pve/.members &&
[ "$(grep -c '"online": 1' /etc/pve/.members)" = 2 ] && test -s "/etc/pve/nodes/$1/pve-ssl.pem")sh";

// Appends the lines of standard input that the file lacks.
constexpr auto appendLinesScript = R"sh(while read -r line; do
  grep -qsxF -- "$line" "$1" || printf '\n%s\n' "$line" >>"$1" || exit
done)sh";

constexpr auto hostKeysScript = R"sh(for file in /etc/ssh/ssh_host_*_key.pub; do
  read -r type key _ <"$file" && echo "$1 $type $key" || exit
done)sh";

QStringList linkOptions(const SetupNode &node, bool withSecondLink)
{
    QStringList args{u"--link0"_s, node.clusterAddress};
    if (withSecondLink)
        args << u"--link1"_s << node.replicationAddress;
    return args;
}

// pvecm overwrites the entry of a known node, so a reinstalled one passes its old addresses.
QStringList listedLinkOptions(const QByteArray &corosyncConf, const NodeName &node)
{
    const CorosyncText conf(QString::fromUtf8(corosyncConf));
    QStringList args;
    for (const NodelistEntry &entry : nodelistOf(conf)) {
        if (entry.name != node.text())
            continue;
        for (const int link : entry.links.keys())
            args << u"--link%1"_s.arg(link) << entry.address(link);
    }
    return args;
}

Step pvecmCreateStep(const SetupSpec &spec, const SetupNode &founder)
{
    const QStringList args = QStringList{u"pvecm"_s, u"create"_s, spec.clusterName}
        + linkOptions(founder, spec.hasReplicationLink());
    return transientUnitStep(
        {.title = Message::tr("Create the cluster on %1", {founder.name.text()}),
         .copies = CopyEffects::none(),
         .timeout = 5min,
         .pointOfNoReturn = true},
        {founder.name, commandLine(args)},
        {{founder.name, visibleScript(quorateScript),
          Message::tr("%1 has no quorum. Check “journalctl -u corosync -u pve-cluster” there.",
                      {founder.name.text()})}});
}

// If a join fails after the node was added to the node list, the first node has only one of two
// votes.
Step regainQuorumStep(const NodeName &founder)
{
    return stepWithStateTests(
        {.title = Message::tr("Restore quorum on %1 before joining", {founder.text()}),
         .copies = CopyEffects::none()},
        {{founder, commandLine({u"pvecm"_s, u"expected"_s, u"1"_s})}},
        {{founder, visibleScript(quorateScript),
          Message::tr("%1 has no quorum. Check “journalctl -u corosync -u pve-cluster” there.",
                      {founder.text()})}});
}

// Public keys that the console reads on one node and appends to a file of the other.
struct KeyTransfer {
    MachineCommand read;
    NodeName to;
    QString file;

    QString preview() const
    {
        return previewOn(read.on, read.command) + u'\n' + to.text() + u"# cat >>"_s + file;
    }

    Expected<void> run(Shell &shell) const
    {
        return runChecked(shell, read.on, read.command).and_then([&](const CommandOutput &keys) {
            Command write = shellCommand(appendLinesScript, {file}, keys.out);
            write.shownAs = u"cat >>"_s + file;
            return runExpectingSuccess(shell, to, write);
        });
    }
};

// With the keys in place, "pvecm add --use_ssh" asks for neither a password nor a fingerprint.
Step exchangeKeysStep(const SetupNode &founder, const NodeName &joining)
{
    const KeyTransfer login{{joining, commandLine({u"cat"_s, u"/root/.ssh/id_rsa.pub"_s})},
                            founder.name,
                            u"/etc/pve/priv/authorized_keys"_s};
    const KeyTransfer host{{founder.name, visibleScript(hostKeysScript, {founder.clusterAddress})},
                           joining,
                           u"/root/.ssh/known_hosts"_s};
    const StateTest logsIn{
        joining,
        commandLine({u"ssh"_s, u"-o"_s, u"BatchMode=yes"_s, u"-o"_s, u"ConnectTimeout=5"_s,
                     u"root@"_s + founder.clusterAddress, u"true"_s}),
        Message::tr("%1 cannot log in to %2 as root. Proxmox VE requires SSH between the nodes, "
                    "on port 22.",
                    {joining.text(), founder.clusterAddress})};
    return {
        {.title = Message::tr("Allow SSH from %1 to %2", {joining.text(), founder.name.text()}),
         .copies = CopyEffects::none(),
         .preview = login.preview() + u'\n' + host.preview()},
        [=](Shell &shell) { return login.run(shell).and_then([&] { return host.run(shell); }); },
        [logsIn](Shell &shell) { return awaitTests(shell, {logsIn}, 10s); }};
}

Step joinStep(const SetupNode &founder, const SetupNode &joining, const QStringList &links)
{
    const QStringList args
        = QStringList{u"pvecm"_s, u"add"_s, founder.clusterAddress, u"--use_ssh"_s, u"1"_s} + links;
    const Command joined = visibleScript(joinedScript, {joining.name.text()});
    const Message apart = Message::tr("%1 has not joined the cluster.", {joining.name.text()});
    return transientUnitStep({.title = Message::tr("Join %1 to the cluster", {joining.name.text()}),
                              .copies = CopyEffects::returns(joining.name),
                              .timeout = 10min,
                              .pointOfNoReturn = true},
                             {joining.name, commandLine(args)},
                             {{founder.name, joined, apart}, {joining.name, joined, apart}});
}
} // namespace

std::vector<Step> pveJoinSteps(const SetupState &state, const NodeName &founder)
{
    const SetupSpec &spec = state.spec;
    const MachineSurvey &survey = state.of(founder);
    const bool exists = !survey.corosyncConf.isEmpty();
    std::vector<Step> steps;
    if (exists && !survey.has("pmxcfs-online"))
        steps.push_back(regainQuorumStep(founder));
    const SetupNode &joining = spec.peerOf(founder);
    SetupNode target = spec.node(founder);
    QStringList links = listedLinkOptions(survey.corosyncConf, joining.name);
    if (links.isEmpty()) {
        // A node must join with the links that the cluster has. A missing one is added afterwards.
        links = linkOptions(joining,
                            exists ? corosyncLinkNumbers(survey.corosyncConf).size() > 1
                                   : spec.hasReplicationLink());
    } else if (survey.has("own-address")) {
        // The profile of an existing cluster may have an address that only the workstation uses.
        target.clusterAddress = survey.value("own-address");
    }
    // This step may fail because of a firewall, so it runs before the first irreversible change.
    steps.push_back(exchangeKeysStep(target, joining.name));
    if (!exists)
        steps.push_back(pvecmCreateStep(spec, target));
    if (survey.has("ha-resources"))
        append(steps, holdBeforeJoinSteps(founder, joining.name));
    steps.push_back(joinStep(target, joining, links));
    return steps;
}
} // namespace Core
