// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/verbcommands.h"

#include "core/ctl/actionoptions.h"
#include "core/ctl/commands/drilllist.h"
#include "core/ctl/commands/guestlist.h"
#include "core/ctl/commands/hastatus.h"
#include "core/ctl/commands/nodeconfiguration.h"
#include "core/ctl/commands/powerstatus.h"
#include "core/ctl/commands/restorenode.h"
#include "core/ctl/commands/statelists.h"
#include "core/ctl/commands/updatelist.h"
#include "core/ctl/commands/verbs.h"

namespace Ctl
{
using namespace Core;

namespace
{
constexpr Option acknowledgeFenceOption{
    "--acknowledge", "", QT_TRANSLATE_NOOP("Core", "Confirm to the cluster that NODE is down.")};
constexpr Option emptyOption{"--empty", "NODE",
                             QT_TRANSLATE_NOOP("Core", "Migrate all guests that run on NODE."),
                             OptionKind::BeforeOperand};

int runPowerStatus(const CommandLine &line)
{
    return printPowerStatus(line.argument("CLUSTER"), NodeName(line.argument("NODE")),
                            line.has(jsonOption));
}

int runHaStatus(const CommandLine &line)
{
    return printHaStatus(line.argument("CLUSTER"), line.has(jsonOption));
}

QList<Form> nodeRecoveryForms()
{
    using enum VerbKind;
    return {
        {"CLUSTER [list]",
         QT_TRANSLATE_NOOP("Core", "List the nodes with their membership, power and guests."),
         QList<Option>{jsonOption},
         listNodes,
         {"nodes CLUSTER"}},
        restoreNodeForm(),
        verbForm(PauseReplication,
                 QT_TRANSLATE_NOOP("Core",
                                   "After a failover, pause the ZFS replication that would erase "
                                   "the last writes on NODE (Proxmox VE 4 to 9).")),
        verbForm(
            ReplaceDisk,
            QT_TRANSLATE_NOOP("Core",
                              "Replace a failed ZFS disk with a blank one (Proxmox VE 4 to 9). "
                              "For DRBD, see binomectl setup --help.")),
        {"CLUSTER compare",
         QT_TRANSLATE_NOOP("Core",
                           "Show the differences between the nodes that affect a failover."),
         QList<Option>{}, compareNodes},
        {"CLUSTER configuration NODE [DATE]",
         QT_TRANSLATE_NOOP("Core",
                           "Print the configuration of NODE as last recorded on this computer, or "
                           "as of DATE (YYYY-MM-DD)."),
         QList<Option>{}, printRecordedConfiguration},
    };
}

QList<Form> nodeServiceForms()
{
    using enum VerbKind;
    return {
        verbForm(Maintenance,
                 QT_TRANSLATE_NOOP("Core", "Move the guests off NODE and take it out of service."),
                 {"node CLUSTER standby NODE"}),
        verbForm(EndMaintenance, QT_TRANSLATE_NOOP("Core", "Return NODE to service."),
                 {"node CLUSTER unstandby|online NODE"}),
        verbForm(EmptyNode, QT_TRANSLATE_NOOP("Core", "Migrate all guests that run on NODE."),
                 {"node CLUSTER migrateall NODE"}),
        verbForm(RebootNode, QT_TRANSLATE_NOOP("Core", "Reboot or shut down NODE cleanly.")),
        verbForm(ShutDownNode, QT_TRANSLATE_NOOP("Core", "Reboot or shut down NODE cleanly.")),
        verbForm(LeaveCluster, QT_TRANSLATE_NOOP("Core", "Stop the cluster services on NODE.")),
        verbForm(JoinCluster, QT_TRANSLATE_NOOP("Core", "Start the cluster services on NODE.")),
        verbForm(RestartDaemons,
                 QT_TRANSLATE_NOOP(
                     "Core", "Restart the cluster services to apply a configuration change.")),
        verbForm(StopHa, QT_TRANSLATE_NOOP("Core", "Stop or start only rgmanager (Proxmox VE 3).")),
        verbForm(StartHa,
                 QT_TRANSLATE_NOOP("Core", "Stop or start only rgmanager (Proxmox VE 3).")),
        verbForm(Fence,
                 QT_TRANSLATE_NOOP("Core",
                                   "Fence NODE from the other node, and check that it leaves the "
                                   "cluster and either rejoins or stays off.")),
        verbForm(AckFence,
                 QT_TRANSLATE_NOOP("Core",
                                   "Use this only when fencing keeps failing and you have verified "
                                   "that NODE is powered off.")),
        verbForm(LowerVotes,
                 QT_TRANSLATE_NOOP(
                     "Core", "Set the expected votes to 1 on NODE. The other node must be off.")),
        verbForm(RestoreVotes, QT_TRANSLATE_NOOP("Core", "Undo force-quorum.")),
    };
}

QList<Form> powerForms()
{
    using enum VerbKind;
    return {
        {"CLUSTER [list]",
         QT_TRANSLATE_NOOP("Core", "List the BMC and the power state of each node."),
         QList<Option>{jsonOption}, listBmcs},
        {"CLUSTER status NODE",
         QT_TRANSLATE_NOOP(
             "Core",
             "Query the BMC from this computer and from the other node, and show each result."),
         QList<Option>{jsonOption},
         runPowerStatus,
         {"power CLUSTER NODE status"}},
        verbForm(PowerOn,
                 QT_TRANSLATE_NOOP("Core", "Power on, power off, or power off and on again.")),
        verbForm(PowerOff,
                 QT_TRANSLATE_NOOP("Core", "Power on, power off, or power off and on again.")),
        verbForm(PowerCycle,
                 QT_TRANSLATE_NOOP("Core", "Power on, power off, or power off and on again.")),
        verbForm(PowerReset, QT_TRANSLATE_NOOP("Core", "Reset a hung node.")),
        verbForm(PowerSoft, QT_TRANSLATE_NOOP("Core", "Press the power button.")),
        verbForm(Identify, QT_TRANSLATE_NOOP("Core", "Turn on the identification LED.")),
    };
}

QList<Form> guestForms()
{
    using enum VerbKind;
    return {
        {"CLUSTER [list]",
         QT_TRANSLATE_NOOP("Core",
                           "List VMs, containers and templates, with the age of the last backup "
                           "and the reason for each failed start, stop or migration."),
         QList<Option>{jsonOption},
         listGuests,
         {"guests CLUSTER", "resource CLUSTER"}},
        verbForm(Migrate,
                 QT_TRANSLATE_NOOP("Core", "Migrate a guest to NODE, or to the other node."),
                 {"guest CLUSTER move VMID [NODE]", "resource CLUSTER move VMID [NODE]"}),
        verbForm(
            StartGuest,
            QT_TRANSLATE_NOOP("Core", "Start or cleanly shut down a guest that is not under HA.")),
        verbForm(
            ShutdownGuest,
            QT_TRANSLATE_NOOP("Core", "Start or cleanly shut down a guest that is not under HA.")),
        verbForm(StopGuest, QT_TRANSLATE_NOOP("Core", "Force a guest off, or reset it.")),
        verbForm(ResetGuest, QT_TRANSLATE_NOOP("Core", "Force a guest off, or reset it.")),
        verbForm(TakeOverGuest,
                 QT_TRANSLATE_NOOP("Core",
                                   "Start a guest on the other node, if its own has failed or "
                                   "lacks its disks (Proxmox VE 4 to 9).")),
        verbForm(Replicate,
                 QT_TRANSLATE_NOOP("Core",
                                   "Run the replication job of a guest now (Proxmox VE 4 to 9).")),
        verbForm(DiscardWrites,
                 QT_TRANSLATE_NOOP("Core",
                                   "Destroy the copy that was saved of a guest's disks after a "
                                   "failover (Proxmox VE 4 to 9).")),
        verbForm(ProtectGuest,
                 QT_TRANSLATE_NOOP(
                     "Core",
                     "Replicate guests and put them under HA, or undo that (Proxmox VE 4 to 9).")),
        verbForm(UnprotectGuest,
                 QT_TRANSLATE_NOOP(
                     "Core",
                     "Replicate guests and put them under HA, or undo that (Proxmox VE 4 to 9).")),
    };
}

QList<Form> haForms()
{
    using enum VerbKind;
    return {
        {"CLUSTER [list]", QT_TRANSLATE_NOOP("Core", "List the HA services."),
         QList<Option>{jsonOption}, listHaServices},
        {"CLUSTER status",
         QT_TRANSLATE_NOOP(
             "Core",
             "Show the HA manager and its rules on Proxmox VE 4 to 9, and the services elsewhere."),
         QList<Option>{jsonOption}, runHaStatus},
        verbForm(EnableService, QT_TRANSLATE_NOOP("Core", "Start an HA guest.")),
        verbForm(DisableService,
                 QT_TRANSLATE_NOOP("Core", "Stop an HA guest and keep it stopped.")),
        verbForm(Relocate,
                 QT_TRANSLATE_NOOP("Core", "Stop an HA guest and start it on the other node.")),
        verbForm(RestartService,
                 QT_TRANSLATE_NOOP("Core", "Restart an HA guest on the same node (Proxmox VE 3).")),
        verbForm(
            FreezeService,
            QT_TRANSLATE_NOOP("Core", "Suspend or resume the monitoring and recovery of a guest."),
            {"ha CLUSTER unmanage VMID"}),
        verbForm(
            ThawService,
            QT_TRANSLATE_NOOP("Core", "Suspend or resume the monitoring and recovery of a guest."),
            {"ha CLUSTER unfreeze|manage VMID"}),
        verbForm(RecoverService, QT_TRANSLATE_NOOP("Core", "Reset a failed HA service."),
                 {"ha CLUSTER cleanup VMID"}),
        verbForm(
            ClearBans,
            QT_TRANSLATE_NOOP("Core", "Remove the constraints left by earlier moves (Pacemaker).")),
        verbForm(
            ManageGuest,
            QT_TRANSLATE_NOOP("Core", "Put a guest under HA, or take it out (Proxmox VE 4 to 9).")),
        verbForm(
            ReleaseGuest,
            QT_TRANSLATE_NOOP("Core", "Put a guest under HA, or take it out (Proxmox VE 4 to 9).")),
        verbForm(DisarmHa, QT_TRANSLATE_NOOP("Core", "Suspend or resume HA for the whole cluster."),
                 {"ha CLUSTER disarm-ha"}),
        verbForm(ArmHa, QT_TRANSLATE_NOOP("Core", "Suspend or resume HA for the whole cluster."),
                 {"ha CLUSTER arm-ha"}),
    };
}

QList<Form> updateForms()
{
    using enum VerbKind;
    return {
        {"CLUSTER [list]", QT_TRANSLATE_NOOP("Core", "List the pending packages of both nodes."),
         QList<Option>{jsonOption}, listUpdates},
        verbForm(RefreshPackages,
                 QT_TRANSLATE_NOOP("Core", "Download the package lists on both nodes.")),
        verbForm(UpdateNodes,
                 QT_TRANSLATE_NOOP("Core",
                                   "Upgrade each node in turn, NODE first, or resume an update.")),
        verbForm(AbandonUpdate, QT_TRANSLATE_NOOP("Core", "Forget an unfinished update.")),
    };
}

QList<Form> drillForms()
{
    using enum VerbKind;
    return {
        {"CLUSTER [list]",
         QT_TRANSLATE_NOOP("Core",
                           "List the drills, with their last result in this computer's audit log."),
         QList<Option>{jsonOption}, listDrills},
        verbForm(
            DrillPowerLoss,
            QT_TRANSLATE_NOOP("Core", "Test failover: cut the power of NODE, then bring it back.")),
        verbForm(DrillNetworkLoss,
                 QT_TRANSLATE_NOOP("Core",
                                   "Test failover: cut the network of NODE, then bring it back.")),
        verbForm(DrillQuorumLoss,
                 QT_TRANSLATE_NOOP("Core", "Disconnect the quorum server briefly.")),
    };
}

QList<Form> drbdForms()
{
    using enum VerbKind;
    return {
        {"CLUSTER [list]",
         QT_TRANSLATE_NOOP("Core", "List the DRBD resources, as each node reports them."),
         QList<Option>{jsonOption},
         listDrbdResources,
         {"drbd CLUSTER status"}},
        verbForm(Connect, QT_TRANSLATE_NOOP("Core", "Connect to the peer, or disconnect from it.")),
        verbForm(Disconnect,
                 QT_TRANSLATE_NOOP("Core", "Connect to the peer, or disconnect from it.")),
        verbForm(PauseSync, QT_TRANSLATE_NOOP("Core", "Pause or resume a resync.")),
        verbForm(ResumeSync, QT_TRANSLATE_NOOP("Core", "Pause or resume a resync.")),
        verbForm(Verify, QT_TRANSLATE_NOOP("Core", "Compare both copies online.")),
        verbForm(Repair,
                 QT_TRANSLATE_NOOP("Core", "After a verify, copy the out-of-sync blocks to NODE.")),
        verbForm(Invalidate,
                 QT_TRANSLATE_NOOP("Core", "Discard the copy on NODE and resync it in full.")),
        verbForm(Primary, QT_TRANSLATE_NOOP("Core", "Change the role of NODE.")),
        verbForm(Secondary, QT_TRANSLATE_NOOP("Core", "Change the role of NODE.")),
        verbForm(Attach, QT_TRANSLATE_NOOP("Core", "Attach or detach the backing disk.")),
        verbForm(Detach, QT_TRANSLATE_NOOP("Core", "Attach or detach the backing disk.")),
        verbForm(Adjust, QT_TRANSLATE_NOOP("Core", "Apply the configuration file.")),
        verbForm(SetRate,
                 QT_TRANSLATE_NOOP("Core",
                                   "Set the resync rate in KiB/s until the next adjust. Without "
                                   "KIB, restore the configured rate.")),
    };
}
} // namespace

Subcommand nodeSubcommand()
{
    return {.name = "node",
            .summary = QT_TRANSLATE_NOOP(
                "Core", "list, drain, reboot and fence nodes; handle a node that is down"),
            .manual = "binomectl-fence",
            .forms = nodeRecoveryForms() + nodeServiceForms(),
            .options = withActionOptions(restoreNodeOptions()),
            .notes = QT_TRANSLATE_NOOP(
                "Core",
                "If a node is down, binomectl problems CLUSTER shows the next step. binomectl "
                "power CLUSTER on NODE starts it, and binomectl guest CLUSTER take-over VMID "
                "recovers a guest that is not under HA. The words standby and unstandby are "
                "accepted for maintenance. The available actions depend on the cluster type."),
            .example = "node production maintenance node1 --plan",
            .aliasOptions = {acknowledgeFenceOption, emptyOption}};
}

Subcommand powerSubcommand()
{
    return {.name = "power",
            .summary = QT_TRANSLATE_NOOP("Core", "control a machine's power through its BMC"),
            .manual = "binomectl-fence",
            .forms = powerForms(),
            .options = withActionOptions(),
            .notes
            = QT_TRANSLATE_NOOP("Core",
                                "Commands are sent from this computer, or from the other node if "
                                "that fails. A cluster member is never powered off."),
            .example = "power production on node2"};
}

Subcommand guestSubcommand()
{
    return {.name = "guest",
            .summary = QT_TRANSLATE_NOOP("Core", "list, migrate, start and stop guests"),
            .manual = "binomectl-migrate",
            .forms = guestForms(),
            .options = withActionOptions(),
            .notes = QT_TRANSLATE_NOOP("Core",
                                       "On Pacemaker, VMID is the name of a resource. To start or "
                                       "stop an HA guest, see binomectl ha --help."),
            .example = "guest production migrate 101 --yes"};
}

Subcommand haSubcommand()
{
    return {.name = "ha",
            .summary = QT_TRANSLATE_NOOP("Core", "list and manage HA services; suspend HA"),
            .manual = "binomectl-migrate",
            .forms = haForms(),
            .options = withActionOptions(),
            .notes = QT_TRANSLATE_NOOP("Core", "On Pacemaker, VMID is the name of a resource."),
            .example = "ha production disable 101 --plan"};
}

Subcommand updateSubcommand()
{
    return {.name = "update",
            .summary = QT_TRANSLATE_NOOP("Core", "list pending packages and update both nodes"),
            .manual = "binomectl-cluster",
            .forms = updateForms(),
            .options = withActionOptions(),
            .notes = QT_TRANSLATE_NOOP("Core", "Requires Proxmox VE 4 to 9 or Pacemaker."),
            .example = "update production apply --plan"};
}

Subcommand drillSubcommand()
{
    return {.name = "drill",
            .summary = QT_TRANSLATE_NOOP("Core", "run a failover drill, and list the last results"),
            .manual = "binomectl-cluster",
            .forms = drillForms(),
            .options = withActionOptions(),
            .example = "drill production power-loss node2 --plan"};
}

Subcommand drbdSubcommand()
{
    return {.name = "drbd",
            .summary = QT_TRANSLATE_NOOP("Core", "list and manage DRBD resources"),
            .manual = "binomectl-drbd",
            .forms = drbdForms(),
            .options = withActionOptions(),
            .example = "drbd production connect r0 node2"};
}
} // namespace Ctl
