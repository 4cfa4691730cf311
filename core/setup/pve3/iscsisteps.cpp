// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve3/iscsisteps.h"

#include "core/base/nodescript.h"
#include "core/setup/pve3/nodesstage.h"
#include "core/setup/setupsteps.h"

namespace Core::Pve3
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// SELinux lets tgtd open files in /var/lib/tgtd only. Red Hat's targets.conf includes no folder.
constexpr auto exportScript = R"sh(mkdir -p /var/lib/tgtd || exit
[ -s "$2" ] || truncate -s 12M "$2" || exit
grep -qs '^include .*/tgt/conf.d/' /etc/tgt/targets.conf ||
  printf '\ninclude %s\n' '/etc/tgt/conf.d/*.conf' >>/etc/tgt/targets.conf
if chkconfig tgtd on 2>/dev/null; then name=tgtd; else name=tgt; update-rc.d tgt enable; fi
tgtadm --mode target --op show >/dev/null 2>&1 || service $name start
tgtadm --mode target --op show | grep -q ": $1\$" || tgt-admin --update "$1")sh";

constexpr auto isExportedScript = R"sh(tgtadm --mode target --op show |
  sed -n "/: $1\$/,/ACL information/p" | grep 'Backing store path: .*\.img$')sh";

// The iSCSI service logs in automatically to a target that an earlier run has recorded.
constexpr auto loginScript
    = R"sh(connected() { iscsiadm -m session 2>/dev/null | grep -q " $1\( \|\$\)"; }
update-rc.d open-iscsi enable || exit
connected "$1" || service open-iscsi start
connected "$1" && exit
iscsiadm -m node -T "$1" -p "$2" -o new &&
iscsiadm -m node -T "$1" -p "$2" -o update -n node.startup -v automatic &&
iscsiadm -m node -T "$1" -p "$2" --login)sh";

// mkqdisk prompts before it writes. The device name contains the target name, so it cannot be
// another disk.
constexpr auto labelScript
    = R"sh(mkqdisk -L | grep -q "Label: *$2\$" || echo y | mkqdisk -c "$1" -l "$2")sh";
constexpr auto hasOneLabelScript = R"sh(disks=$(mkqdisk -L) && echo "$disks" | grep -F "$2" &&
  [ "$(echo "$disks" | grep -c "Label: *$1\$")" = 1 ])sh";

constexpr auto logoutScript = R"sh(! iscsiadm -m session 2>/dev/null | grep -q " $1\( \|\$\)" ||
  iscsiadm -m node -T "$1" --logout || exit
! iscsiadm -m node 2>/dev/null | grep -q " $1\$" || iscsiadm -m node -T "$1" -o delete)sh";
constexpr auto isLoggedOutScript
    = R"sh(! { iscsiadm -m session; iscsiadm -m node; } 2>/dev/null | grep " $1\( \|\$\)")sh";

// Both nodes have logged out, but tgtd keeps the old session of a node that was once fenced.
constexpr auto unexportScript
    = R"sh(exported() { tgtadm --mode target --op show | grep -q ": $1\$"; }
! exported "$1" || tgt-admin --delete "$1" --force
! exported "$1" && rm -f "$2" "$3")sh";

QString iscsiClusterName(const SetupSpec &spec)
{
    return spec.clusterName.toLower().replace(u'_', u'-');
}

QString iscsiTargetNameOf(const SetupSpec &spec)
{
    return u"iqn.2013-10.local.binome:%1-quorum"_s.arg(iscsiClusterName(spec));
}

QString targetImageOf(const SetupSpec &spec)
{
    return u"/var/lib/tgtd/%1-quorum.img"_s.arg(iscsiClusterName(spec));
}

QString targetFileOf(const SetupSpec &spec)
{
    return u"/etc/tgt/conf.d/%1-quorum.conf"_s.arg(iscsiClusterName(spec));
}

QString quorumDiskDeviceOf(const SetupSpec &spec)
{
    return u"/dev/disk/by-path/ip-%1:3260-iscsi-%2-lun-1"_s.arg(spec.quorumAddress,
                                                                iscsiTargetNameOf(spec));
}

Step installTargetStep(const SetupState &state)
{
    const NodeName &server = state.spec.quorumServer;
    const MachineSurvey &survey = state.of(server);
    if (!survey.hasProgram("yum") || survey.hasProgram("apt-get"))
        return installStep(server, {{"tgt", "tgtadm"}}, survey);
    return stepWithStateTests(
        installationInfo(Message::tr("Install packages on %1", {server.text()}), 30min),
        {{server, detachedCommand(visibleScript("yum -y install scsi-target-utils"))}},
        {{server, visibleScript("command -v tgtadm"),
          Message::tr("The installation on %1 is incomplete. Run this stage again to finish it.",
                      {server.text()})}});
}

std::vector<Step> iscsiTargetSteps(const SetupSpec &spec)
{
    const NodeName &server = spec.quorumServer;
    const QString image = targetImageOf(spec);
    const QString conf = u"<target %1>\n    backing-store %2\n    write-cache off\n"
                         "    initiator-address %3\n    initiator-address %4\n</target>\n"_s.arg(
                             iscsiTargetNameOf(spec), image, spec.nodes[0].clusterAddress,
                             spec.nodes[1].clusterAddress);
    return {writeStep({server, targetFileOf(spec), conf.toUtf8()}, {}),
            stepWithStateTests(
                {.title = Message::tr("Export the quorum disk from %1", {server.text()}),
                 .copies = CopyEffects::none()},
                {{server, visibleScript(exportScript, {iscsiTargetNameOf(spec), image})}},
                {{server, visibleScript(isExportedScript, {iscsiTargetNameOf(spec)}),
                  Message::tr("%1 does not export the quorum disk. Check “tgt-admin -s”.",
                              {server.text()})}})};
}

Step iscsiLoginStep(const SetupSpec &spec, const NodeName &node)
{
    return stepWithStateTests(
        {.title = Message::tr("Connect %1 to the quorum disk", {node.text()}),
         .copies = CopyEffects::none(),
         .timeout = 150s},
        {{node, visibleScript(loginScript, {iscsiTargetNameOf(spec), spec.quorumAddress})}},
        {{node, commandLine({u"blockdev"_s, u"--getsize64"_s, quorumDiskDeviceOf(spec)}),
          Message::tr(
              "%1 does not see the quorum disk. Check that it can reach TCP port 3260 on %2.",
              {node.text(), spec.quorumAddress})}});
}

Step labelQuorumDiskStep(const SetupSpec &spec)
{
    const QString label = quorumDiskLabel.toString();
    QList<StateTest> tests;
    for (const NodeName &node : spec.nodeNames())
        tests.append(
            {node, visibleScript(hasOneLabelScript, {label, iscsiTargetNameOf(spec)}),
             Message::tr(
                 "On %1, the label %2 is missing or also on another disk. Check “mkqdisk -L”.",
                 {node.text(), label})});
    return stepWithStateTests(
        {.title = Message::tr("Label the quorum disk"), .copies = CopyEffects::none()},
        {{spec.nodes[0].name, visibleScript(labelScript, {quorumDiskDeviceOf(spec), label})}},
        tests);
}
} // namespace

std::vector<Step> quorumDiskSteps(const SetupState &state)
{
    const SetupSpec &spec = state.spec;
    std::vector<Step> steps = installSteps(state, {iscsiPackage});
    if (!state.of(spec.quorumServer).hasProgram("tgtadm"))
        steps.push_back(installTargetStep(state));
    append(steps, iscsiTargetSteps(spec));
    for (const NodeName &node : spec.nodeNames())
        steps.push_back(iscsiLoginStep(spec, node));
    steps.push_back(labelQuorumDiskStep(spec));
    return steps;
}

std::vector<Step> quorumDiskRemovalSteps(const SetupState &state)
{
    const SetupSpec &spec = state.spec;
    const NodeName &server = spec.quorumServer;
    const QString target = iscsiTargetNameOf(spec);
    std::vector<Step> steps;
    for (const NodeName &node : spec.nodeNames())
        steps.push_back(stepWithStateTests(
            {.title = Message::tr("Disconnect %1 from the quorum disk", {node.text()}),
             .copies = CopyEffects::none(),
             .timeout = 150s},
            {{node, visibleScript(logoutScript, {target})}},
            {{node, visibleScript(isLoggedOutScript, {target}),
              Message::tr("%1 is still connected to the quorum disk.", {node.text()})}}));
    if (state.of(server).hasProgram("tgtadm"))
        steps.push_back(stepWithStateTests(
            {.title = Message::tr("Delete the quorum disk on %1", {server.text()}),
             .copies = CopyEffects::none()},
            {{server,
              visibleScript(unexportScript, {target, targetFileOf(spec), targetImageOf(spec)})}},
            {{server, visibleScript(R"(! test -e "$1")", {targetImageOf(spec)}),
              Message::tr("The quorum disk still exists on %1.", {server.text()})}}));
    return steps;
}
} // namespace Core::Pve3
