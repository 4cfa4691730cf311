// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/problemfixes.h"

#include "core/model/facts/firstof.h"
#include "core/model/health/problemtypes.h"

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
struct ManualFix {
    ProblemKind kind;
    const char *steps;
    QLatin1StringView subjectStart = {};
};

constexpr const char *restoreReadings = QT_TRANSLATE_NOOP(
    "Core", "Reconnect any unreachable machine, and correct any error in the evidence");
constexpr const char *correctProbeError = QT_TRANSLATE_NOOP(
    "Core", "Correct the reported error on the node. The check then repeats automatically");
constexpr const char *cleanUpResource = QT_TRANSLATE_NOOP(
    "Core",
    "Run “crm_mon -1rf” to find the failed operation, fix its cause, then clean up the resource");
constexpr const char *activateValidVersion = QT_TRANSLATE_NOOP(
    "Core", "On the Configuration page, choose a valid version and activate it on both nodes");

// The first entry that matches applies.
constexpr std::array manualFixes{
    ManualFix{ProblemKind::DesignRisk,
              QT_TRANSLATE_NOOP("Core",
                                "Add a switched PDU as a second fence method. If the nodes have "
                                "two power supplies on separate feeds, record both feeds instead"),
              "node-power"_L1},
    ManualFix{
        ProblemKind::DesignRisk,
        QT_TRANSLATE_NOOP("Core",
                          "Set “fencing resource-and-stonith” and a fence-peer handler in the DRBD "
                          "configuration of both nodes, then run “drbdadm adjust all”"),
        "replication-link"_L1},
    ManualFix{ProblemKind::DesignRisk,
              QT_TRANSLATE_NOOP("Core",
                                "Set master_wins on the quorum disk, activate the configuration, "
                                "then restart the cluster services"),
              "cluster-link"_L1},
    ManualFix{
        ProblemKind::DesignRisk,
        QT_TRANSLATE_NOOP(
            "Core", "On each node, bond two network interfaces that lead to separate switches"),
        "node-network"_L1},
    ManualFix{ProblemKind::NoFailover,
              QT_TRANSLATE_NOOP("Core",
                                "Run all guests that share a DRBD resource on the same node, or "
                                "make the replication link redundant"),
              "replication-link"_L1},
    ManualFix{
        ProblemKind::NoHaGuest,
        QT_TRANSLATE_NOOP("Core", "Put the guests that must survive a node failure under HA")},
    ManualFix{
        ProblemKind::Fencing,
        QT_TRANSLATE_NOOP("Core", "Wait for the fencing, and start no guest by hand meanwhile")},
    ManualFix{ProblemKind::LinkDown,
              QT_TRANSLATE_NOOP(
                  "Core",
                  "Check the cable, the switch port and the interface of this link on both nodes")},
    ManualFix{ProblemKind::LinkFlapping,
              QT_TRANSLATE_NOOP(
                  "Core",
                  "Check the cable, the switch port and the interface of this link on both nodes")},
    ManualFix{ProblemKind::NoThirdVote,
              QT_TRANSLATE_NOOP("Core",
                                "Run “systemctl status corosync-qdevice” on the node, and check "
                                "its route to the quorum server")},
    ManualFix{
        ProblemKind::QuorumServiceFailed,
        QT_TRANSLATE_NOOP("Core", "Run “systemctl status corosync-qnetd” on the quorum server")},
    ManualFix{ProblemKind::FencePathBroken,
              QT_TRANSLATE_NOOP("Core", "Check the address, the login and the network of the BMC")},
    ManualFix{
        ProblemKind::FenceDeviceFailed,
        QT_TRANSLATE_NOOP(
            "Core", "Check the address and the login of the device, then clean up its failures")},
    ManualFix{
        ProblemKind::FencingDisabled,
        QT_TRANSLATE_NOOP(
            "Core",
            "Configure and test a fence device for each node, then set stonith-enabled to true")},
    ManualFix{ProblemKind::HaServicesDown,
              QT_TRANSLATE_NOOP("Core",
                                "Run “systemctl status pve-ha-lrm pve-ha-crm watchdog-mux” on the "
                                "node, and start the stopped services")},
    ManualFix{ProblemKind::NoTiebreaker,
              QT_TRANSLATE_NOOP("Core",
                                "Reconnect the third DRBD node, or add a diskless one that votes")},
    ManualFix{
        ProblemKind::DrbdSettingsDiffer,
        QT_TRANSLATE_NOOP(
            "Core", "Copy the right file to the other node, then run “drbdadm adjust all” there")},
    ManualFix{ProblemKind::SingleCopy,
              QT_TRANSLATE_NOOP("Core",
                                "Give the resource a disk on the other node. With LINSTOR, use "
                                "“linstor resource toggle-disk”")},
    ManualFix{ProblemKind::NetworkLost,
              QT_TRANSLATE_NOOP("Core",
                                "Check the cable and the switch port of the node. If users cannot "
                                "reach its services, move them from the other node")},
    ManualFix{ProblemKind::SbdDeviceUnreadable,
              QT_TRANSLATE_NOOP(
                  "Core", "Restore the path to the disk, then check it with “sbd -d DEVICE dump”")},
    ManualFix{ProblemKind::SystemDiskFull,
              QT_TRANSLATE_NOOP(
                  "Core", "Free space on the node. “du -xh -d 2 /var” lists the largest folders")},
    ManualFix{
        ProblemKind::SystemDiskReadOnly,
        QT_TRANSLATE_NOOP(
            "Core",
            "Move the guests away, find the disk error with “dmesg”, then check the file system")},
    ManualFix{ProblemKind::StorageNearlyFull,
              QT_TRANSLATE_NOOP("Core", "Free space, or enlarge the storage")},
    ManualFix{ProblemKind::StorageFull,
              QT_TRANSLATE_NOOP("Core", "Free space, or enlarge the storage")},
    ManualFix{
        ProblemKind::StorageInactive,
        QT_TRANSLATE_NOOP(
            "Core",
            "Run “pvesm status” on the node, and check the server or the disk of this storage")},
    ManualFix{ProblemKind::ThinPoolFailed,
              QT_TRANSLATE_NOOP("Core",
                                "Run “lvs -a” on the node. Enlarge a full pool with lvextend, then "
                                "check the file systems of its guests")},
    ManualFix{ProblemKind::RaidDegraded,
              QT_TRANSLATE_NOOP("Core",
                                "Find the failed disk in /proc/mdstat, replace it, then add the "
                                "new one with “mdadm --add”")},
    ManualFix{ProblemKind::DesignRisk,
              QT_TRANSLATE_NOOP("Core", "Remove this single point of failure, or accept the risk")},
    ManualFix{
        ProblemKind::NoFailover,
        QT_TRANSLATE_NOOP(
            "Core",
            "Remove the obstacle named above, or accept this problem if the design requires it")},
    ManualFix{ProblemKind::FailoverUnknown, restoreReadings},
    ManualFix{ProblemKind::GuestUnknown, restoreReadings},
    ManualFix{ProblemKind::ServiceUnknown, restoreReadings},
    ManualFix{ProblemKind::DataUnknown, restoreReadings},
    ManualFix{ProblemKind::ReplicaUnknown, restoreReadings},
    ManualFix{ProblemKind::PoolUnknown, restoreReadings},
    ManualFix{ProblemKind::StorageUnchecked, correctProbeError},
    ManualFix{ProblemKind::BackupUnchecked, correctProbeError},
    ManualFix{ProblemKind::RepairUnreadable, correctProbeError},
    ManualFix{
        ProblemKind::GuestPaused,
        QT_TRANSLATE_NOOP(
            "Core",
            "Check that its storage has free space and accepts writes, then resume the guest")},
    ManualFix{ProblemKind::GuestFrozen,
              QT_TRANSLATE_NOOP("Core", "Unfreeze it, or end the maintenance")},
    ManualFix{
        ProblemKind::GuestBlocked,
        QT_TRANSLATE_NOOP(
            "Core",
            "Run “zpool status” on the node, reconnect the missing disks, then run “zpool clear”")},
    ManualFix{ProblemKind::IoSuspended,
              QT_TRANSLATE_NOOP("Core",
                                "Restore the replication link, or fence the other node. Run "
                                "“drbdadm resume-io” only once that node is off")},
    ManualFix{ProblemKind::ResourceFailed, cleanUpResource},
    ManualFix{ProblemKind::ResourceStopped, cleanUpResource},
    ManualFix{ProblemKind::FailureRecorded, cleanUpResource},
    ManualFix{ProblemKind::GuestTaskFailed,
              QT_TRANSLATE_NOOP("Core", "Fix the reported error, then start the guest again")},
    ManualFix{ProblemKind::Resync,
              QT_TRANSLATE_NOOP("Core",
                                "Keep both nodes running until the resync ends. If it stalls, "
                                "check the replication link")},
    ManualFix{
        ProblemKind::OutOfSync,
        QT_TRANSLATE_NOOP(
            "Core",
            "Run “Resync differing blocks” from the menu of the resource. With two Primaries, "
            "disconnecting it by hand causes a split brain")},
    ManualFix{
        ProblemKind::ReplicaDisabled,
        QT_TRANSLATE_NOOP("Core", "Find the job with “pvesr list”, then run “pvesr enable JOB”")},
    ManualFix{ProblemKind::ReplicaFirstRun,
              QT_TRANSLATE_NOOP("Core", "Wait for the first run of the job, or replicate now")},
    ManualFix{ProblemKind::CorosyncConfBroken, activateValidVersion},
    ManualFix{ProblemKind::ConfigurationsDiffer, activateValidVersion},
    ManualFix{ProblemKind::CorosyncConfNotLoaded,
              QT_TRANSLATE_NOOP("Core", "Run “corosync-cfgtool -R” on one node")},
    ManualFix{ProblemKind::UnsafeProtocol,
              QT_TRANSLATE_NOOP("Core",
                                "Set “protocol C” in the DRBD configuration of both nodes, then "
                                "run “drbdadm adjust all”")},
    ManualFix{ProblemKind::DiscardingPolicy,
              QT_TRANSLATE_NOOP("Core",
                                "Set “after-sb-2pri disconnect” in the DRBD configuration of both "
                                "nodes, then run “drbdadm adjust all”")},
};

bool needsGuest(Remedy remedy)
{
    return remedy == VerbKind::RecoverService || remedy == VerbKind::ClearBans;
}
} // namespace

void addDefaultFixes(Problems &problems)
{
    for (Problem &problem : problems) {
        const Remedy remedy = problemTypeOf(problem.kind).traits.remedy;
        if (problem.remedy == Remedy::None && (problem.guest > 0 || !needsGuest(remedy)))
            problem.remedy = remedy;
        if (!problem.nextStep.isEmpty())
            continue;
        const auto applies = [&problem](const ManualFix &fix) {
            return fix.kind == problem.kind
                && (fix.subjectStart.isEmpty() || problem.subject.startsWith(fix.subjectStart));
        };
        if (const ManualFix *fix = firstOf(manualFixes, applies))
            problem.nextStep = message(fix->steps);
    }
}

Message stepsToMeet(RequirementKind requirement)
{
    switch (requirement) {
    case RequirementKind::Quorum:
        return Message::tr("Add a quorum server outside the two nodes, or restore its vote");
    case RequirementKind::Fencing:
        return Message::tr("Repair the fencing, then test it from the other node");
    case RequirementKind::HaManager:
        return Message::tr("Start the HA services on the other node, or end its maintenance");
    case RequirementKind::Placement:
        return Message::tr("Remove the rule, or clear the error, that keeps it off the other node");
    case RequirementKind::Storage:
        return Message::tr(
            "Put each of its disks on shared storage, or replicate it to the other node");
    case RequirementKind::Network:
        return Message::tr(
            "Provide the missing bridge or device on the other node, or remove it from the guest");
    case RequirementKind::Memory:
        return Message::tr("Free or add memory on the other node");
    }
    return {};
}
} // namespace Core
