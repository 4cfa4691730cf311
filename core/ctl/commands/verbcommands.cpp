// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/verbcommands.h"

#include "core/ctl/actionoptions.h"
#include "core/ctl/commands/verbs.h"

namespace Ctl
{
namespace
{
QList<Form> nodeForms()
{
    return {
        {"CLUSTER maintenance NODE",
         QT_TRANSLATE_NOOP("Core", "Move the guests off NODE and take it out of service.")},
        {"CLUSTER end-maintenance NODE", QT_TRANSLATE_NOOP("Core", "Return NODE to service.")},
        {"CLUSTER leave NODE", QT_TRANSLATE_NOOP("Core", "Stop the cluster services on NODE.")},
        {"CLUSTER join NODE", QT_TRANSLATE_NOOP("Core", "Start the cluster services on NODE.")},
        {"CLUSTER restart-services NODE",
         QT_TRANSLATE_NOOP("Core",
                           "Restart the cluster services to apply a configuration change.")},
        {"CLUSTER stop-rgmanager|start-rgmanager NODE",
         QT_TRANSLATE_NOOP("Core", "Stop or start only rgmanager (Proxmox VE 3).")},
        {"CLUSTER reboot|shutdown NODE",
         QT_TRANSLATE_NOOP("Core", "Reboot or shut down NODE cleanly.")},
        {"CLUSTER stop-both NODE",
         QT_TRANSLATE_NOOP("Core", "Stop the guests and both nodes, NODE first.")},
        {"CLUSTER cold-start NODE",
         QT_TRANSLATE_NOOP("Core", "Power on both nodes. NODE, which stopped last, is first.")},
        {"CLUSTER quorum-alone NODE",
         QT_TRANSLATE_NOOP("Core",
                           "Set the expected votes to 1 on NODE. The other node must be off.")},
        {"CLUSTER quorum-restore NODE", QT_TRANSLATE_NOOP("Core", "Undo quorum-alone.")},
        {"CLUSTER disarm-ha|arm-ha NODE",
         QT_TRANSLATE_NOOP("Core", "Suspend or resume HA for the whole cluster.")},
        {"CLUSTER refresh-packages NODE",
         QT_TRANSLATE_NOOP("Core", "Download the package lists on both nodes.")},
        {"CLUSTER update-both NODE",
         QT_TRANSLATE_NOOP("Core", "Upgrade each node in turn, NODE first, or resume an update.")},
        {"CLUSTER abandon-update NODE", QT_TRANSLATE_NOOP("Core", "Forget an unfinished update.")},
        {"CLUSTER test-power-loss NODE",
         QT_TRANSLATE_NOOP("Core", "Test failover: cut the power of NODE, then bring it back.")},
        {"CLUSTER test-network-loss NODE",
         QT_TRANSLATE_NOOP("Core", "Test failover: cut the network of NODE, then bring it back.")},
        {"CLUSTER test-quorum-loss",
         QT_TRANSLATE_NOOP("Core", "Disconnect the quorum server briefly.")},
    };
}

QList<Form> haForms()
{
    return {
        {"CLUSTER status",
         QT_TRANSLATE_NOOP("Core", "Show the HA state and rules (Proxmox VE 4 to 9)."),
         QList<Option>{jsonOption}},
        {"CLUSTER enable VMID [NODE]", QT_TRANSLATE_NOOP("Core", "Start an HA guest.")},
        {"CLUSTER disable VMID",
         QT_TRANSLATE_NOOP("Core", "Stop an HA guest and keep it stopped.")},
        {"CLUSTER relocate VMID [NODE]",
         QT_TRANSLATE_NOOP("Core", "Stop an HA guest and start it on the other node.")},
        {"CLUSTER restart VMID",
         QT_TRANSLATE_NOOP("Core", "Restart an HA guest on the same node (Proxmox VE 3).")},
        {"CLUSTER freeze|thaw VMID",
         QT_TRANSLATE_NOOP("Core", "Suspend or resume the monitoring and recovery of a guest.")},
        {"CLUSTER recover VMID", QT_TRANSLATE_NOOP("Core", "Reset a failed HA service.")},
        {"CLUSTER clear VMID",
         QT_TRANSLATE_NOOP("Core", "Remove the constraints left by earlier moves (Pacemaker).")},
        {"CLUSTER start|shutdown VMID",
         QT_TRANSLATE_NOOP("Core", "Start or cleanly shut down a guest that is not under HA.")},
        {"CLUSTER stop|reset VMID", QT_TRANSLATE_NOOP("Core", "Force a guest off, or reset it.")},
        {"CLUSTER take-over VMID",
         QT_TRANSLATE_NOOP("Core",
                           "Start a guest of a failed node on the other one (Proxmox VE 4 to 9).")},
        {"CLUSTER add|remove VMID",
         QT_TRANSLATE_NOOP("Core", "Put a guest under HA, or take it out (Proxmox VE 4 to 9).")},
        {"CLUSTER protect|unprotect VMID...",
         QT_TRANSLATE_NOOP(
             "Core", "Replicate guests and put them under HA, or undo that (Proxmox VE 4 to 9).")},
    };
}

QList<Form> drbdForms()
{
    return {
        {"CLUSTER connect|disconnect RESOURCE NODE",
         QT_TRANSLATE_NOOP("Core", "Connect to the peer, or disconnect from it.")},
        {"CLUSTER pause-sync|resume-sync RESOURCE NODE",
         QT_TRANSLATE_NOOP("Core", "Pause or resume a resync.")},
        {"CLUSTER verify RESOURCE NODE", QT_TRANSLATE_NOOP("Core", "Compare both copies online.")},
        {"CLUSTER repair RESOURCE NODE",
         QT_TRANSLATE_NOOP("Core", "After a verify, copy the out-of-sync blocks to NODE.")},
        {"CLUSTER invalidate RESOURCE NODE",
         QT_TRANSLATE_NOOP("Core", "Discard the copy on NODE and resync it in full.")},
        {"CLUSTER primary|secondary RESOURCE NODE",
         QT_TRANSLATE_NOOP("Core", "Change the role of NODE.")},
        {"CLUSTER attach|detach RESOURCE NODE",
         QT_TRANSLATE_NOOP("Core", "Attach or detach the backing disk.")},
        {"CLUSTER adjust RESOURCE NODE",
         QT_TRANSLATE_NOOP("Core", "Apply the configuration file.")},
        {"CLUSTER rate RESOURCE NODE [KIB]",
         QT_TRANSLATE_NOOP("Core",
                           "Set the resync rate in KiB/s until the next adjust. Without KIB, "
                           "restore the configured rate.")},
    };
}
} // namespace

Subcommand fenceSubcommand()
{
    return {.name = "fence",
            .run = runFence,
            .summary = QT_TRANSLATE_NOOP("Core", "fence a node through the cluster"),
            .manual = "binomectl-fence",
            .forms = {{"CLUSTER NODE",
                       QT_TRANSLATE_NOOP("Core",
                                         "Fence NODE from the other node, and check that it leaves "
                                         "the cluster and either rejoins or stays off.")},
                      {"CLUSTER NODE --acknowledge",
                       QT_TRANSLATE_NOOP("Core",
                                         "Use this only when fencing keeps failing and you have "
                                         "verified that NODE is powered off.")}},
            .options = withActionOptions({acknowledgeFenceOption}),
            .example = "fence production node2 --plan"};
}

Subcommand powerSubcommand()
{
    return {
        .name = "power",
        .run = runPower,
        .summary = QT_TRANSLATE_NOOP("Core", "control a machine's power through its BMC"),
        .manual = "binomectl-fence",
        .forms
        = {{"CLUSTER NODE status",
            QT_TRANSLATE_NOOP(
                "Core",
                "Query the BMC from this computer and from the other node, and show each result."),
            QList<Option>{jsonOption}},
           {"CLUSTER NODE on|off|cycle",
            QT_TRANSLATE_NOOP("Core", "Power on, power off, or power off and on again.")},
           {"CLUSTER NODE reset", QT_TRANSLATE_NOOP("Core", "Reset a hung node.")},
           {"CLUSTER NODE soft", QT_TRANSLATE_NOOP("Core", "Press the power button.")},
           {"CLUSTER NODE identify", QT_TRANSLATE_NOOP("Core", "Turn on the identification LED.")}},
        .options = withActionOptions(),
        .notes = QT_TRANSLATE_NOOP("Core",
                                   "Commands are sent from this computer, or from the other node "
                                   "if that fails. A cluster member is never powered off."),
        .example = "power production node2 on"};
}

Subcommand nodeSubcommand()
{
    return {.name = "node",
            .run = runNode,
            .summary
            = QT_TRANSLATE_NOOP("Core", "manage node maintenance, membership and shutdown"),
            .manual = "binomectl-fence",
            .forms = nodeForms(),
            .options = withActionOptions(),
            .notes = QT_TRANSLATE_NOOP("Core", "The available actions depend on the cluster type."),
            .example = "node production maintenance node1 --plan"};
}

Subcommand migrateSubcommand()
{
    return {.name = "migrate",
            .run = runMigrate,
            .summary = QT_TRANSLATE_NOOP("Core", "move running guests to the other node"),
            .manual = "binomectl-migrate",
            .forms = {{"CLUSTER VMID [NODE]",
                       QT_TRANSLATE_NOOP("Core", "Migrate a guest to NODE, or to the other node.")},
                      {"CLUSTER --empty NODE",
                       QT_TRANSLATE_NOOP("Core", "Migrate all guests that run on NODE.")}},
            .options = withActionOptions({emptyOption}),
            .notes = QT_TRANSLATE_NOOP("Core", "On Pacemaker, VMID is the name of a resource."),
            .example = "migrate production 101 --yes"};
}

Subcommand haSubcommand()
{
    return {.name = "ha",
            .run = runHa,
            .summary = QT_TRANSLATE_NOOP("Core", "start and stop guests and their HA services"),
            .manual = "binomectl-migrate",
            .forms = haForms(),
            .options = withActionOptions(),
            .notes = QT_TRANSLATE_NOOP("Core", "On Pacemaker, VMID is the name of a resource."),
            .example = "ha production protect 101 102"};
}

Subcommand replicateSubcommand()
{
    return {.name = "replicate",
            .run = runReplicate,
            .summary = QT_TRANSLATE_NOOP("Core", "run the replication job of a guest now"),
            .manual = "binomectl-replication",
            .forms = {{"CLUSTER VMID",
                       QT_TRANSLATE_NOOP("Core",
                                         "Wait for a replication in progress, request a new one, "
                                         "and check that the replica is newer.")}},
            .options = withActionOptions(),
            .notes = QT_TRANSLATE_NOOP("Core", "Requires Proxmox VE 4 to 9."),
            .example = "replicate production 101 --yes"};
}

Subcommand drbdSubcommand()
{
    return {.name = "drbd",
            .run = runDrbd,
            .summary = QT_TRANSLATE_NOOP("Core", "manage a DRBD resource on one node"),
            .manual = "binomectl-drbd",
            .forms = drbdForms(),
            .options = withActionOptions(),
            .example = "drbd production connect r0 node2"};
}
} // namespace Ctl
