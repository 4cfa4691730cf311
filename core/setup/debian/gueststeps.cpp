// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/debian/gueststeps.h"

#include "core/setup/debian/storagesteps.h"

#include <QUuid>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// The VirtualDomain agent requires <name> on a line of its own.
constexpr auto domainTemplate = R"(<domain type="%1">
  <name>%2</name>
  <uuid>%3</uuid>
  <memory unit="MiB">%4</memory>
  <vcpu>1</vcpu>
  <os><type arch="x86_64" machine="pc">hvm</type><boot dev="hd"/><boot dev="cdrom"/></os>
  <features><acpi/><apic/></features>
%5  <devices>
    <disk type="block" device="disk">
      <driver name="qemu" type="raw" cache="none"/>
      <source dev="%6"/>
      <target dev="vda" bus="virtio"/>
    </disk>
%7    <serial type="pty"/>
    <graphics type="vnc" listen="127.0.0.1"/>
  </devices>
</domain>
)";

// The guest must still start after the image has been deleted.
constexpr auto cdromTemplate = R"(    <disk type="file" device="cdrom">
      <driver name="qemu" type="raw"/>
      <source file="%1" startupPolicy="optional"/>
      <target dev="hdc" bus="ide"/>
      <readonly/>
      <shareable/>
    </disk>
)";

constexpr auto interfaceTemplate = R"(    <interface type="bridge">
      <source bridge="%1"/>
      <mac address="52:54:00:%2"/>
      <model type="virtio"/>
    </interface>
)";

// A stop that times out fences the node. The agent destroys the guest shortly before that.
constexpr auto domainResourceTemplate = R"(<configuration><resources>
 <primitive id="%1" class="ocf" provider="heartbeat" type="VirtualDomain">
  <instance_attributes id="%1-settings">
   <nvpair id="%1-config" name="config" value="%2"/>
   <nvpair id="%1-hypervisor" name="hypervisor" value="qemu:///system"/>
   <nvpair id="%1-remoteuri" name="remoteuri" value="qemu+ssh://binome-peer/system"/>
   <nvpair id="%1-migrate-options" name="migrate_options" value="--p2p --tunnelled"/>
  </instance_attributes>
  <meta_attributes id="%1-meta">
   <nvpair id="%1-stickiness" name="resource-stickiness" value="1000"/>
  </meta_attributes>
  <operations>
   <op id="%1-start" name="start" interval="0" timeout="120s"/>
   <op id="%1-stop" name="stop" interval="0" timeout="180s"/>
   <op id="%1-monitor" name="monitor" interval="30s" timeout="90s"/>
   <op id="%1-migrate-to" name="migrate_to" interval="0" timeout="600s"/>
   <op id="%1-migrate-from" name="migrate_from" interval="0" timeout="120s"/>
  </operations>
 </primitive>
</resources><constraints>
 <rsc_colocation id="%1-with-disk" rsc="%1" with-rsc="%3" with-rsc-role="Promoted" score="INFINITY"/>
 <rsc_order id="%1-after-disk" first="%3" first-action="promote" then="%1" then-action="start"/>
</constraints></configuration>)";

constexpr auto copyImageScript = R"sh(lvs --noheadings -o lv_tags "$1" | grep -q binome-copying ||
  dd if="$3" bs=1M count=1 iflag=direct status=none | cmp -n 1048576 - /dev/zero || exit
lvchange --addtag binome-copying "$1" && qemu-img convert -n -t none -O raw "$2" "$3")sh";

constexpr auto isRunningScript
    = R"(crm_mon --output-as=xml -1 | grep "<resource id=\"$1\" .* role=\"Started\".* failed=\"false\"" | grep -v ' pending=')";

bool isSameOnBothNodes(const SetupState &state, const char *fact)
{
    const QString first = state.of(state.spec.nodes[0].name).value(fact);
    return !first.isEmpty() && first == state.of(state.spec.nodes[1].name).value(fact);
}
} // namespace

bool isInstallationImage(const FirstGuest &guest)
{
    return guest.image.endsWith(u".iso", Qt::CaseInsensitive);
}

QByteArray domainXml(const SetupState &state)
{
    const FirstGuest guest(state.spec);
    const MachineSurvey &first = state.of(state.spec.nodes[0].name);
    // The UUID is deterministic, so that both nodes and every run get the same identity.
    const QUuid uuid = QUuid::createUuidV5(
        {},
        QStringList{state.spec.clusterName, state.spec.nodes[0].clusterAddress, guest.name}.join(
            u'/'));
    const bool hasKvm = state.surveys.isEmpty() || isSameOnBothNodes(state, "kvm");
    // With different processors, only QEMU's default model can migrate in both directions.
    const QString cpu = hasKvm && isSameOnBothNodes(state, "cpu")
        ? u"  <cpu mode=\"host-model\"/>\n"_s
        : QString();
    QString devices;
    if (isInstallationImage(guest))
        devices += QString::fromLatin1(cdromTemplate).arg(guest.image);
    if (!guest.bridge.isEmpty())
        devices
            += QString::fromLatin1(interfaceTemplate)
                   .arg(guest.bridge, QString::fromLatin1(uuid.toRfc4122().right(3).toHex(':')));
    return QString::fromLatin1(domainTemplate)
        .arg(hasKvm ? u"kvm"_s : u"qemu"_s, guest.name, uuid.toString(QUuid::WithoutBraces),
             QString::number(guest.memoryMebibytes), cpu, drbdDeviceOf(first), devices)
        .toUtf8();
}

Step startLibvirtStep(const QList<NodeName> &nodes)
{
    QList<MachineCommand> commands;
    QList<StateTest> tests;
    for (const NodeName &node : nodes) {
        commands.append({node, visibleScript("systemctl enable --now libvirtd")});
        tests.append({node, visibleScript("virsh --connect qemu:///system version"),
                      Message::tr("libvirt does not respond on %1.", {node.text()})});
    }
    return stepWithStateTests(
        {.title = Message::tr("Start libvirt"), .copies = CopyEffects::none(), .timeout = 5min},
        commands, tests);
}

Step copyImageStep(const NodeName &node, const FirstGuest &guest, const QString &device)
{
    Command compare = visibleScript(
        R"sh(size=$(qemu-img info --output=json "$1" | sed -n 's/^    "virtual-size": \([0-9]*\).*/\1/p')
qemu-img compare -T none --image-opts "file.filename=$1" "driver=raw,size=$size,file.driver=host_device,file.filename=$2")sh",
        {guest.image, device});
    compare.timeout = 6h;
    const StateTest equal{
        node, compare, Message::tr("The disk of %1 differs from %2.", {guest.name, guest.image})};
    Step step = stepWithStateTests(
        {.title = Message::tr("Copy %1 to the disk of %2", {guest.image, guest.name}),
         .copies = CopyEffects::none(),
         .timeout = 6h,
         .pointOfNoReturn = true},
        {{node, visibleScript(copyImageScript, {guest.volume(), guest.image, device})}}, {});
    step.verify = [equal](Shell &shell) { return awaitTests(shell, {equal}, 0s); };
    return step;
}

Step markDiskUsedStep(const SetupSpec &spec)
{
    const QString volume = FirstGuest(spec).volume();
    QList<MachineCommand> commands;
    QList<StateTest> tests;
    for (const NodeName &node : spec.nodeNames()) {
        commands.append(
            {node,
             visibleScript(R"(lvchange --deltag binome-empty --deltag binome-copying "$1")",
                           {volume})});
        tests.append(
            {node,
             visibleScript(
                 R"sh(tags=$(lvs --noheadings -o lv_tags "$1") && ! echo "$tags" | grep binome-)sh",
                 {volume}),
             Message::tr("%1 was not changed.", {volume})});
    }
    return stepWithStateTests({.title = Message::tr("Mark the disk as used"),
                               .copies = CopyEffects::none(),
                               .timeout = 1min},
                              commands, tests);
}

Step createDomainResourceStep(const SetupSpec &spec)
{
    const FirstGuest guest(spec);
    const NodeName node = spec.nodes[0].name;
    Step step
        = addToCibStep(Message::tr("Add %1 to Pacemaker", {guest.name}), node,
                       QString::fromLatin1(domainResourceTemplate)
                           .arg(guest.name, guest.domainFile(), guest.cloneId()),
                       {node, visibleScript(isRunningScript, {guest.name}),
                        Message::tr("Pacemaker has not started %1. Check “crm_mon -1r” on %2.",
                                    {guest.name, node.text()})});
    step.info.starts.guests = {idFromGuestName(guest.name)};
    return step;
}
} // namespace Core
