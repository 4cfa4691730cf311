// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/debian/storagesteps.h"

#include "core/setup/hoststeps.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// The new extents may contain data from a removed volume. The start and the end of the volume are
// zeroed only when it is created.
constexpr auto createVolumeScript
    = R"sh(lvcreate --yes --addtag binome --addtag binome-new --addtag binome-empty \
  --size "$3M" --name "$2" "$1" || exit
size=$(blockdev --getsize64 "/dev/$1/$2") || exit
for mebibyte in 0 $((size / 1048576 - 1)); do
  dd if=/dev/zero of="/dev/$1/$2" bs=1M seek=$mebibyte count=1 conv=fsync status=none || exit
done)sh";

constexpr auto resourceTemplate = R"(resource %1 {
    device /dev/drbd%2 minor %2;
    disk %3;
    meta-disk internal;
    disk {
        on-io-error detach;
        c-fill-target 1M;
        c-max-rate 100M;%4
    }
    net {
        protocol C;
        cram-hmac-alg sha256;
        shared-secret "%5";
        verify-alg sha256;%6
    }
    handlers {
%7
    }
%8}
)";

constexpr auto drbd8Handlers = R"(        fence-peer "%1 /usr/lib/drbd/crm-fence-peer.sh";
        after-resync-target "%1 /usr/lib/drbd/crm-unfence-peer.sh";)";
constexpr auto drbd9Handlers = R"(        fence-peer "%1 /usr/lib/drbd/crm-fence-peer.9.sh";
        unfence-peer "%1 /usr/lib/drbd/crm-unfence-peer.9.sh";)";

constexpr auto cloneTemplate = R"(<configuration><resources>
 <clone id="%1-clone">
  <meta_attributes id="%1-meta">
   <nvpair id="%1-promotable" name="promotable" value="true"/>
   <nvpair id="%1-promoted-max" name="promoted-max" value="%3"/>
   <nvpair id="%1-notify" name="notify" value="true"/>
   <nvpair id="%1-interleave" name="interleave" value="true"/>
  </meta_attributes>
  <primitive id="%1" class="ocf" provider="linbit" type="drbd">
   <instance_attributes id="%1-settings">
    <nvpair id="%1-resource" name="drbd_resource" value="%2"/>
   </instance_attributes>
   <operations>
    <op id="%1-start" name="start" interval="0" timeout="240s"/>
    <op id="%1-stop" name="stop" interval="0" timeout="100s"/>
    <op id="%1-promote" name="promote" interval="0" timeout="90s"/>
    <op id="%1-demote" name="demote" interval="0" timeout="90s"/>
    <op id="%1-notifications" name="notify" interval="0" timeout="90s"/>
    <op id="%1-monitor-promoted" name="monitor" interval="29s" timeout="60s" role="Promoted"/>
    <op id="%1-monitor" name="monitor" interval="31s" timeout="60s" role="Unpromoted"/>
   </operations>
  </primitive>
 </clone>
</resources></configuration>)";

constexpr auto isPromotedScript
    = R"sh([ "$(crm_resource --locate --resource "$1" | grep -c ' Promoted$')" = "$2" ])sh";

constexpr auto stopResourceScript
    = R"sh(cibadmin --query --xpath "//*[@id='$1']" >/dev/null 2>&1 || exit 0
crm_resource --resource "$1" --meta --set-parameter target-role --parameter-value Stopped)sh";
constexpr auto isStoppedScript = R"sh(status=$(crm_mon --output-as=xml -1) &&
! echo "$status" | grep "<resource id=\"${1%-clone}\" .* active=\"true\"")sh";
constexpr auto deleteResourceScript = R"sh(cibadmin --delete-all --force \
  --xpath "//constraints/*[@rsc='$1' or @then='$1'] | //resources/*[@id='$1']")sh";

// The safety check is repeated on the node, in the same command as the removal.
constexpr auto removeVolumeScript = R"sh([ ! -e "$2" ] || drbdadm down "${1#*/}" || exit
if [ -e "/dev/$1" ]; then
  dd if="/dev/$1" bs=1M count=1 iflag=direct status=none | cmp -n 1048576 - /dev/zero &&
    lvremove --yes "$1" || exit
fi
rm -f "$2")sh";
} // namespace

QByteArray withGuestVolumesHidden(const QByteArray &lvmConf)
{
    return withLvmFilter(lvmConf, {u"r|^/dev/drbd|"_s, u"r|^/dev/block/147:|"_s});
}

Step hideGuestVolumesStep(const NodeName &node, const QByteArray &lvmConf)
{
    const QByteArray before = lvmConf.isEmpty() ? "devices {\n}\n" : lvmConf;
    const QByteArray after = withGuestVolumesHidden(before);
    const StateTest inEffect{
        node, visibleScript("lvmconfig devices/global_filter | grep -F 'r|^/dev/drbd|'"),
        Message::tr("Another file overrides the LVM filter on %1. Add “r|^/dev/drbd|” to "
                    "global_filter there.",
                    {node.text()})};
    Step step = writeStep({node, u"/etc/lvm/lvm.conf"_s, after}, before);
    step.verify = [written = step.verify, inEffect](Shell &shell) {
        return written(shell).and_then([&] { return awaitTests(shell, {inEffect}, 0s); });
    };
    return step;
}

// Without --yes or --force, LVM refuses a disk that has a signature.
Step createGroupStep(const NodeName &node, const QString &disk)
{
    const QString group = QString::fromLatin1(guestVolumeGroup);
    return stepWithStateTests(
        {.title = Message::tr("Create the volume group on %1", {node.text()}),
         .copies = CopyEffects::none(),
         .timeout = 1min},
        {{node, visibleScript(R"(vgcreate --addtag binome "$1" "$2" </dev/null)", {group, disk})}},
        {{node, visibleScript(R"(pvs --noheadings -o vg_name "$2" | grep -w "$1")", {group, disk}),
          Message::tr("%1 on %2 is not in the volume group.", {disk, node.text()})}});
}

qint64 volumeMebibytes(const FirstGuest &guest)
{
    constexpr qint64 dataPerBitmap = 32768;
    constexpr qint64 extent = 4;
    const qint64 needed = guest.diskMebibytes + guest.diskMebibytes / dataPerBitmap + 2;
    return (needed + extent - 1) / extent * extent;
}

Step createVolumeStep(const NodeName &node, const FirstGuest &guest, qint64 mebibytes)
{
    const QStringList arguments{QString::fromLatin1(guestVolumeGroup), guest.name,
                                QString::number(mebibytes)};
    return stepWithStateTests(
        {.title = Message::tr("Create %1 on %2", {guest.backingDevice(), node.text()}),
         .copies = CopyEffects::none(),
         .timeout = 1min},
        {{node, visibleScript(createVolumeScript, arguments)}},
        {{node, commandLine({u"test"_s, u"-b"_s, guest.backingDevice()}),
          Message::tr("%1 does not exist on %2.", {guest.backingDevice(), node.text()})}});
}

// No after-sb policy is set, so a split brain keeps both replicas until the user repairs it.
DrbdResourceFile guestResourceFile(const SetupSpec &spec, DrbdNumbers numbers)
{
    const FirstGuest guest(spec);
    const bool isDrbd9 = numbers.majorVersion >= 9;
    const QString fencing = u"\n        fencing resource-and-stonith;"_s;
    QString net = guest.migratesLive ? u"\n        allow-two-primaries yes;"_s : QString();
    if (isDrbd9)
        net += fencing;
    QString hosts;
    for (const SetupNode &node : spec.nodes)
        hosts += u"    on %1 {\n        address %2:%3;\n    }\n"_s.arg(
            node.name.text(), node.replicationAddress, QString::number(numbers.port));
    const QString text
        = QString::fromLatin1(resourceTemplate)
              .arg(guest.name, QString::number(numbers.minor), guest.backingDevice(),
                   isDrbd9 ? QString() : fencing, QString::fromLatin1(drbdSecretPlaceholder), net,
                   QString::fromLatin1(isDrbd9 ? drbd9Handlers : drbd8Handlers).arg(crmHandlerPath),
                   hosts);
    return {guest.resourceFile(), text.toUtf8()};
}

Step demoteAfterSyncStartStep(const SetupSpec &spec)
{
    const FirstGuest guest(spec);
    QList<MachineCommand> commands;
    QList<StateTest> tests;
    for (const NodeName &node : spec.nodeNames()) {
        commands.append(
            {node,
             visibleScript(R"(drbdadm secondary "$1" && lvchange --deltag binome-new "$2")",
                           {guest.name, guest.volume()})});
        tests.append({node, visibleScript(R"(drbdadm role "$1" | grep ^Secondary)", {guest.name}),
                      Message::tr("%1 is still Primary on %2.", {guest.name, node.text()})});
    }
    return stepWithStateTests({.title = Message::tr("Make %1 Secondary", {guest.name}),
                               .copies = CopyEffects::none(),
                               .timeout = 1min},
                              commands, tests);
}

Step createCloneStep(const SetupSpec &spec)
{
    const FirstGuest guest(spec);
    const NodeName node = spec.nodes[0].name;
    const QString primaries = guest.migratesLive ? u"2"_s : u"1"_s;
    return addToCibStep(
        Message::tr("Add %1 to Pacemaker", {guest.drbdId()}), node,
        QString::fromLatin1(cloneTemplate).arg(guest.drbdId(), guest.name, primaries),
        {node, visibleScript(isPromotedScript, {guest.cloneId(), primaries}),
         Message::tr("Pacemaker has not promoted %1. Check “crm_mon -1r” on %2.",
                     {guest.drbdId(), node.text()})});
}

std::vector<Step> removeStorageSteps(const SetupSpec &spec)
{
    const FirstGuest guest(spec);
    std::vector<Step> steps{deleteResourceStep(spec.nodes[0].name, guest.cloneId())};
    const QStringList paths{guest.volume(), guest.resourceFile()};
    for (const NodeName &node : spec.nodeNames())
        steps.push_back(stepWithStateTests(
            {.title = Message::tr("Remove %1 from %2", {guest.backingDevice(), node.text()}),
             .copies = CopyEffects::none(),
             .timeout = 1min,
             .pointOfNoReturn = true},
            {{node, visibleScript(removeVolumeScript, paths)}},
            {{node, visibleScript(R"([ ! -e "/dev/$1" ] && [ ! -e "$2" ])", paths),
              Message::tr("%1 still exists on %2.", {guest.backingDevice(), node.text()})}}));
    return steps;
}

Step addToCibStep(Message title, const NodeName &on, const QString &xml, const StateTest &started)
{
    Command add = commandLine({u"cibadmin"_s, u"--modify"_s, u"--allow-create"_s, u"--xml-pipe"_s});
    add.input = xml.toUtf8();
    Step step = stepWithStateTests({.title = std::move(title),
                                    .copies = CopyEffects::none(),
                                    .timeout = 4min,
                                    .mayStopWatching = true},
                                   {{on, add}}, {started});
    step.info.preview += u" <<END\n%1\nEND"_s.arg(xml);
    return step;
}

// A resource that is deleted while it runs is stopped as an orphan, in no particular order.
Step deleteResourceStep(const NodeName &on, const QString &id)
{
    const Command remove = visibleScript(deleteResourceScript, {id});
    const StateTest stopped{on, visibleScript(isStoppedScript, {id}),
                            Message::tr("%1 is still running", {id})};
    Step step = stepWithStateTests(
        {.title = Message::tr("Stop %1 and remove it from Pacemaker", {id}),
         .copies = CopyEffects::none(),
         .timeout = 10min,
         .pointOfNoReturn = true},
        {{on, visibleScript(stopResourceScript, {id})}},
        {{on,
          visibleScript(
              R"sh(cib=$(cibadmin --query --scope resources) && ! echo "$cib" | grep -F " id=\"$1\"")sh",
              {id}),
          Message::tr("%1 is still in the CIB.", {id})}});
    step.info.preview += u'\n' + previewOn(on, remove);
    step.execute = [=, stop = step.execute](Shell &shell) {
        return stop(shell).and_then([&] { return awaitTests(shell, {stopped}); }).and_then([&] {
            return runExpectingSuccess(shell, on, remove);
        });
    };
    return step;
}
} // namespace Core
