// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/prediction/hardwarefit.h"

#include "core/base/shortlist.h"
#include "core/model/facts/firstof.h"
#include "core/model/prediction/cpumodels.h"

#include <QVersionNumber>

#include <algorithm>

// The rules follow config_to_command in PVE/QemuServer.pm.
namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// Hardware does not change while a node is unreachable, so its last report counts.
Hypervisor lastHypervisorOf(const Machine &node)
{
    return node.hypervisor.value.value_or(Hypervisor());
}

VirtualHardware hardwareOnArrival(int guest, const Hypervisor &node, GuestArrival arrival)
{
    const VirtualHardware next = node.nextHardware.value(guest);
    return arrival == GuestArrival::Start ? next : node.currentHardware.value(guest, next);
}

bool hasCpuFlag(const Hypervisor &node, const QString &flag)
{
    return std::binary_search(node.cpuFlags.cbegin(), node.cpuFlags.cend(), flag);
}

bool offersEverythingOf(const Hypervisor &source, const Hypervisor &target)
{
    return !source.cpuFlags.isEmpty() && !isOlderRelease(target.qemu, source.qemu)
        && std::includes(target.cpuFlags.cbegin(), target.cpuFlags.cend(), source.cpuFlags.cbegin(),
                         source.cpuFlags.cend());
}

// Proxmox VE passes "enforce" to QEMU for every model except "host".
Misfits cpuModelMisfits(const VirtualHardware &vm, const Hypervisor &source,
                        const Hypervisor &target, const QString &node)
{
    if (vm.cpuModel == u"host" || target.cpuFlags.isEmpty())
        return {};
    const CpuRequirement required = cpuRequirementOf(vm.cpuModel, vm.cpuFlags);
    bool isProven = required.isComplete;
    QStringList missing;
    for (const QString &flag : required.flags) {
        if (hasCpuFlag(target, flag))
            continue;
        if (hasCpuFlag(source, flag) || isAlwaysListedFlag(flag))
            missing << flag;
        isProven = false;
    }
    if (!missing.isEmpty())
        return {Misfit{.aspect = FitAspect::Processor,
                       .key = u"cpu"_s,
                       .why = Message::tr("its CPU type (%1) needs flags that %2 lacks: %3",
                                          {vm.cpuModel, node, shortList(missing)})}};
    if (isProven || offersEverythingOf(source, target))
        return {};
    return {
        Misfit{.aspect = FitAspect::Processor, .effect = FitEffect::Unchecked, .key = u"cpu"_s}};
}

QString withoutPveRevision(const QString &machine)
{
    return machine.section(u'+', 0, 0);
}

int pveRevisionOf(const QString &machine)
{
    return machine.section(u"+pve"_s, 1).toInt();
}

Misfits machineVersionMisfits(const QString &machine, const Hypervisor &target, const QString &node)
{
    if (machine.isEmpty())
        return {};
    const QString version = withoutPveRevision(machine);
    const QString *highest = firstWith(target.revisions, withoutPveRevision, version);
    const bool lacksRevision = pveRevisionOf(machine) > (highest ? pveRevisionOf(*highest) : 0);
    Misfit misfit{.aspect = FitAspect::MachineVersion, .key = u"machine"_s};
    if (isOlderRelease(target.qemu, version))
        misfit.why = Message::tr("its machine version %1 is newer than QEMU %2 on %3",
                                 {machine, target.qemu, node});
    else if ((!target.machines.isEmpty() && !target.machines.contains(version))
             || (lacksRevision && !target.revisions.isEmpty()))
        misfit.why = Message::tr("%2 does not support its machine version %1", {machine, node});
    else if (lacksRevision || (target.qemu.isEmpty() && target.machines.isEmpty()))
        misfit.effect = FitEffect::Unchecked;
    else
        return {};
    return {misfit};
}

QString cpuTypeOf(const GuestSettings &guest)
{
    return guest.cpu.section(u',', 0, 0).section(u'=', -1);
}

// CPU types that every KVM-capable processor supports.
bool hasCommonCpuType(const GuestSettings &guest)
{
    static const QStringList common{QString(), u"kvm64"_s, u"kvm32"_s, u"qemu64"_s, u"qemu32"_s};
    return common.contains(cpuTypeOf(guest));
}

// Whether both nodes report their CPU flags, and have processors of the same vendor.
bool haveComparableProcessors(const Machine &source, const Machine &target)
{
    const Hypervisor here = lastHypervisorOf(source);
    const Hypervisor there = lastHypervisorOf(target);
    const QString amdOnly = u"svm"_s;
    return !here.cpuFlags.isEmpty() && !there.cpuFlags.isEmpty()
        && hasCpuFlag(here, amdOnly) == hasCpuFlag(there, amdOnly);
}
} // namespace

Misfits hardwareMisfits(int guest, const Machine &source, const Machine &target,
                        GuestArrival arrival)
{
    const Hypervisor there = lastHypervisorOf(target);
    if (!there.nextHardware.contains(guest))
        return {};
    const VirtualHardware vm = hardwareOnArrival(guest, there, arrival);
    const QString &node = target.name.text();
    Misfits misfits;
    if (there.cpus > 0 && vm.cpus > there.cpus)
        misfits << Misfit{.aspect = FitAspect::Processor,
                          .key = u"cores"_s,
                          .why = Message::tr("it has %1 virtual CPUs, and %2 allows at most %3",
                                             {qint64(vm.cpus), node, qint64(there.cpus)})};
    misfits << cpuModelMisfits(vm, lastHypervisorOf(source), there, node)
            << machineVersionMisfits(vm.machine, there, node);
    for (Misfit &misfit : misfits)
        misfit.evidence = target.hypervisor.evidence;
    return misfits;
}

bool mayRunNewerMachine(int guest, const Machine &source, const Machine &target)
{
    const Hypervisor there = lastHypervisorOf(target);
    return isOlderRelease(there.qemu, lastHypervisorOf(source).qemu)
        && hardwareOnArrival(guest, there, GuestArrival::LiveMigration).machine.isEmpty();
}

std::optional<Misfit> runningProcessorMisfit(const GuestSettings &guest, const Machine &source,
                                             const Machine &target)
{
    const QString here = source.capacity.value.value_or(Capacity()).processor;
    const QString there = target.capacity.value.value_or(Capacity()).processor;
    if (hasCommonCpuType(guest) || here.isEmpty() || there.isEmpty() || here == there)
        return std::nullopt;
    Misfit misfit{
        .aspect = FitAspect::Processor, .key = u"cpu"_s, .evidence = target.capacity.evidence};
    if (usesHostProcessor(guest)) {
        misfit.why = Message::tr("it uses the host CPU, and the nodes have different CPUs");
        return misfit;
    }
    if (haveComparableProcessors(source, target))
        return std::nullopt;
    misfit.effect = FitEffect::Unknown;
    misfit.why = Message::tr("it uses CPU type %1, and the nodes have different CPUs: %2, %3. It "
                             "crashes if the target CPU lacks a feature of that type",
                             {guest.cpu, here, there});
    return misfit;
}

bool usesHostProcessor(const GuestSettings &guest)
{
    return cpuTypeOf(guest) == u"host";
}

bool isOlderRelease(const QString &version, const QString &other)
{
    const QVersionNumber a = QVersionNumber::fromString(version);
    const QVersionNumber b = QVersionNumber::fromString(other);
    return !a.isNull() && !b.isNull()
        && std::pair(a.majorVersion(), a.minorVersion())
        < std::pair(b.majorVersion(), b.minorVersion());
}
} // namespace Core
