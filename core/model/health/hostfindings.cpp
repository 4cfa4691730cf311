// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/hostfindings.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/health/problemtypes.h"

namespace Core
{
namespace
{
Finding hostWarning(ProblemKind kind, const NodeName &node, Message text)
{
    return {.id = problemCode(kind),
            .severity = Severity::Warning,
            .text = std::move(text),
            .about = node};
}

Finding outdatedHandlerFault(const NodeName &node, const QString &handler)
{
    if (handler.endsWith(u"/binome-crm-handler"))
        return hostWarning(
            ProblemKind::HandlerRace, node,
            Message::tr("The DRBD handler on %1 does not prefer the node that runs the guest. If "
                        "the replication link fails, that node may be fenced.",
                        {node.text()}));
    return hostWarning(
        ProblemKind::HandlerTooOld, node,
        Message::tr("The DRBD handler %2 on %1 is too old for this Pacemaker. When the "
                    "peer is lost, it delays writes or the failover for 90 seconds.",
                    {node.text(), handler}));
}

// Reported for the disk with the larger sectors, which is the one that rejects writes.
QList<Finding> sectorFaults(const NodeName &node, const BackingDisk &disk, const HostsByNode &hosts)
{
    QList<Finding> faults;
    for (const auto &[peer, host] : hosts.asKeyValueRange()) {
        for (const BackingDisk &other : host.backingDisks) {
            if (other.minor == disk.minor && other.sectorSize < disk.sectorSize)
                faults << hostWarning(
                    ProblemKind::SectorSizeUnsuitable, node,
                    Message::tr("The disk of drbd%1 has %2-byte sectors on %3 and %4-byte sectors "
                                "on %5, so a small write will fail on %3. Detach the disk there, "
                                "and replace it with one that has %4-byte sectors.",
                                {QString::number(disk.minor), QString::number(disk.sectorSize),
                                 node.text(), QString::number(other.sectorSize), peer.text()}));
        }
    }
    return faults;
}
} // namespace

Finding leasedAddressFinding(const NodeName &node, const QString &address)
{
    return hostWarning(ProblemKind::LeasedAddress, node,
                       Message::tr("%1 gets the address %2 from DHCP, and loses this link if the "
                                   "lease changes or expires. Configure it as a static address.",
                                   {node.text(), address}));
}

QList<Finding> fixableHostFaults(const HostsByNode &hosts)
{
    QList<Finding> faults;
    for (const auto &[node, host] : hosts.asKeyValueRange()) {
        for (const QString &handler : host.outdatedFenceHandlers)
            faults << outdatedHandlerFault(node, handler);
        for (const QString &handler : host.missingFenceHandlers)
            faults << hostWarning(ProblemKind::HandlerMissing, node,
                                  Message::tr("The DRBD handler %2 is missing on %1. When the peer "
                                              "is lost, writes stay suspended.",
                                              {node.text(), handler}));
        for (const QString &name : host.shadowedInterfaces)
            faults << hostWarning(
                ProblemKind::InterfaceShadowed, node,
                Message::tr("Interface %2 on %1 does not start at boot, because its address is "
                            "configured before the interface is created.",
                            {node.text(), name}));
        if (host.libvirtStopsGuests)
            faults << hostWarning(ProblemKind::LibvirtStopsGuests, node,
                                  Message::tr("When %1 shuts down, libvirt-guests stops its guests "
                                              "before Pacemaker can move them.",
                                              {node.text()}));
        if (!host.unattendedPackages.isEmpty())
            faults << hostWarning(ProblemKind::UnattendedUpgrades, node,
                                  Message::tr("unattended-upgrades can restart %1 or its cluster "
                                              "services while guests run there, by upgrading %2.",
                                              {node.text(), host.unattendedPackages.join(u", ")}));
    }
    return faults;
}

QList<Finding> manualHostFaults(const HostsByNode &hosts)
{
    QList<Finding> faults;
    for (const auto &[node, host] : hosts.asKeyValueRange()) {
        for (const QString &address : host.leasedAddresses)
            faults << leasedAddressFinding(node, address);
        for (const BackingDisk &disk : host.backingDisks)
            faults << sectorFaults(node, disk, hosts);
        for (const OpenDisk &disk : host.openDisks)
            faults << hostWarning(
                ProblemKind::DiskOpenElsewhere, node,
                Message::tr("%2 on %1 holds cluster storage, but %3 has it open for writing. Stop "
                            "that process or remove the disk from its guest, then verify the data.",
                            {node.text(), disk.device, disk.process}));
    }
    return faults;
}

QList<Finding> hostFindings(const HostsByNode &hosts)
{
    QList<Finding> findings = fixableHostFaults(hosts);
    for (Finding &finding : findings)
        finding.text = Message::tr("%1 To fix this, apply Host settings on the Setup page, or run "
                                   "“binomectl setup CLUSTER apply host-settings”.",
                                   {MessageList{finding.text}});
    return findings + manualHostFaults(hosts);
}

const HostSettings *hostSettingsOf(const Machine &node)
{
    const Observed<HostSettings> &fact = node.hostSettings;
    const bool isUsable = !fact.error || fact.error->kind == ErrorKind::CommandFailed;
    return isMachineReachable(node) && fact.value && isUsable ? &*fact.value : nullptr;
}

Problems hostProblems(const ClusterSnapshot &snapshot)
{
    HostsByNode hosts;
    for (const Machine &node : snapshot.machines) {
        if (const HostSettings *settings = hostSettingsOf(node))
            hosts.insert(node.name, *settings);
    }
    Problems problems;
    for (const Finding &fault : hostFindings(hosts))
        problems << makeProblem(problemKindOf(fault.id), fault.about.text(), fault.text,
                                machineOf(snapshot, fault.about).hostSettings.evidence);
    return problems;
}
} // namespace Core
