// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commandtable.h"

#include "core/base/terminal.h"
#include "core/ctl/addcluster.h"
#include "core/ctl/bmccommand.h"
#include "core/ctl/bundle.h"
#include "core/ctl/check.h"
#include "core/ctl/conf.h"
#include "core/ctl/formats.h"
#include "core/ctl/guestlist.h"
#include "core/ctl/incidents.h"
#include "core/ctl/journal.h"
#include "core/ctl/lint.h"
#include "core/ctl/parse.h"
#include "core/ctl/powerfailure.h"
#include "core/ctl/problems.h"
#include "core/ctl/replication.h"
#include "core/ctl/risk.h"
#include "core/ctl/setup.h"
#include "core/ctl/splitbrain.h"
#include "core/ctl/status.h"
#include "core/ctl/tasks.h"
#include "core/ctl/verbs.h"
#include "core/ctl/watch.h"

#include <array>

namespace Ctl
{
namespace
{
constexpr std::array commands{
    Subcommand{"parse", runParse, QT_TRANSLATE_NOOP("Core", "read a tool's output and print JSON"),
               "parse FORMAT [FILE|-]",
               QT_TRANSLATE_NOOP("Core",
                                 "Reads FILE, or standard input when FILE is missing or -, and "
                                 "prints it as one JSON document.")},
    Subcommand{
        "add", runAdd, QT_TRANSLATE_NOOP("Core", "add a cluster, or two new servers"),
        "add NAME ADDRESS [ADDRESS] [--identity FILE] [--host-key FINGERPRINT]... [--role ROLE]",
        QT_TRANSLATE_NOOP(
            "Core",
            "ADDRESS is [user@]host[:port]. With one address, discovers the cluster of that node. "
            "With two, saves two servers for the setup command. --host-key accepts an unknown host "
            "key that has this SHA256 fingerprint. ROLE is observer (the default), operator or "
            "administrator.")},
    Subcommand{"trust", runTrust, QT_TRANSLATE_NOOP("Core", "accept host keys by fingerprint"),
               "trust CLUSTER FINGERPRINT...",
               QT_TRANSLATE_NOOP(
                   "Core",
                   "Connects to each machine and saves its unknown host key if it has one of these "
                   "SHA256 fingerprints. A changed host key is never accepted.")},
    Subcommand{
        "setup", runSetup, QT_TRANSLATE_NOOP("Core", "set up a cluster, or check its setup"),
        "setup CLUSTER check|plan|apply [STAGE] | CLUSTER undo STAGE | CLUSTER runbook|export "
        "[--bmc-password-file FILE] [--pdu-password-file FILE] [--quorum-server ADDRESS] "
        "[--new-disk NODE:DEVICE] "
        "[--host-key FINGERPRINT]... [--plan] [--yes] [--confirm TEXT] [--reason TEXT] [--json]",
        QT_TRANSLATE_NOOP(
            "Core",
            "check lists each STAGE and changes nothing; exit status 1 means that a stage is not "
            "done. plan shows the next plan. apply runs every remaining plan, including the fence "
            "tests and the failover drill, which reboot nodes; with --json it runs only the next "
            "one. FILE contains one password, or one line for each node. "
            "--quorum-server adds [user@]host[:port] to the profile. runbook prints all commands "
            "as Markdown. export prints a profile from which another cluster can be built.")},
    Subcommand{"status", runStatus,
               QT_TRANSLATE_NOOP("Core", "poll a cluster once and show its status"),
               "status CLUSTER [--json] [--watch]",
               QT_TRANSLATE_NOOP("Core",
                                 "CLUSTER is the name of a saved cluster or the path of its "
                                 "profile. --watch keeps running and prints one JSON line per "
                                 "change. Exit status: 0 if healthy, 1 otherwise.")},
    Subcommand{"problems", runProblems,
               QT_TRANSLATE_NOOP("Core", "list problems, and accept or reopen them"),
               "problems CLUSTER [--json] | CLUSTER accept ID --reason TEXT [--for TIME] | CLUSTER "
               "reopen ID",
               QT_TRANSLATE_NOOP(
                   "Core",
                   "Polls the cluster once and lists every problem, worst first. Exit status 1 "
                   "means that one needs attention. accept stops the alerts for a problem until "
                   "it gets worse, or for a TIME such as 90m, 12h or 7d.")},
    Subcommand{"guests", runGuests,
               QT_TRANSLATE_NOOP("Core", "list Proxmox VE guests, their failures and backups"),
               "guests CLUSTER [--json]",
               QT_TRANSLATE_NOOP("Core",
                                 "Lists VMs, containers and templates with the age of the last "
                                 "backup, and the reason for each failed start, stop or migration. "
                                 "Requires Proxmox VE 4 to 9.")},
    Subcommand{"tasks", runTasks,
               QT_TRANSLATE_NOOP("Core", "list Proxmox VE tasks and read their logs"),
               "tasks CLUSTER [--failed] [--guest VMID] [--json] | CLUSTER log UPID [--json]",
               QT_TRANSLATE_NOOP("Core",
                                 "Lists the recent tasks of both nodes, wherever they were "
                                 "started. log prints the log of one task. Requires Proxmox VE 4 "
                                 "to 9. For the HA state and rules, use: binomectl ha CLUSTER "
                                 "status")},
    Subcommand{"check", runCheck,
               QT_TRANSLATE_NOOP("Core", "check a cluster for Nagios, Icinga or Checkmk"),
               "check CLUSTER [--checkmk] [--only ITEM] [--timeout SECONDS]",
               QT_TRANSLATE_NOOP("Core",
                                 "Exit status: 0 OK, 1 warning, 2 critical, 3 unknown. ITEM is "
                                 "service, data, failover or machines. --checkmk prints one local "
                                 "check per item and exits with 0.")},
    Subcommand{"watch", runWatch,
               QT_TRANSLATE_NOOP("Core", "monitor clusters, send alerts and export metrics"),
               "watch FILE [--validate | --test [TARGET]]",
               QT_TRANSLATE_NOOP("Core",
                                 "Monitors the clusters listed in FILE until it is stopped, and "
                                 "never changes them. Linux only; see binomectl-watch(1). "
                                 "--validate checks FILE. --test sends a test message to every "
                                 "target, or to TARGET.")},
    Subcommand{"risk", runRisk, QT_TRANSLATE_NOOP("Core", "accept or reopen a design risk"),
               "risk CLUSTER accept|reopen ID",
               QT_TRANSLATE_NOOP(
                   "Core",
                   "An accepted risk stays listed, but the Failover verdict no longer counts it. "
                   "The status command shows the ID of each risk. Only the profile is changed.")},
    Subcommand{
        "lint", runLint, QT_TRANSLATE_NOOP("Core", "check a cluster.conf or corosync.conf offline"),
        "lint FILE [--against RUNNING] [--corosync VERSION] [--stack pacemaker|pve] [--json]",
        QT_TRANSLATE_NOOP(
            "Core",
            "Reports each problem in a cluster.conf with its location and cause. RUNNING is the "
            "active file: the new version number must be higher, and each change is listed with "
            "when it takes effect. Exit status 1 means that an error was found.")},
    Subcommand{
        "conf", runConf,
        QT_TRANSLATE_NOOP("Core", "compare, activate and list versions of cluster.conf"),
        "conf diff A B [--json] | diff CLUSTER FROM TO [--json] | history CLUSTER [--offline] "
        "[--json] | activate|rescue CLUSTER FILE | rollback CLUSTER VERSION [--plan] [--yes] "
        "[--confirm TEXT] [--reason TEXT] [--json]",
        QT_TRANSLATE_NOOP(
            "Core",
            "diff compares two files, or two configuration versions of a cluster, line by line and "
            "semantically; passwords are masked. FROM and TO can be a version (12, or @5 for entry "
            "5 in the history), committed, local, pending, one of these on a given node "
            "(node2:local), or a file. history lists all recorded versions; --offline skips "
            "polling the cluster. activate writes FILE next to cluster.conf, validates it on the "
            "node, activates it and verifies it on every member. rollback does the same with an "
            "earlier version, using the next version number and the nodes' current passwords. "
            "rescue restores FILE when no node has quorum.")},
    Subcommand{"fence", runFence, QT_TRANSLATE_NOOP("Core", "fence a node through the cluster"),
               "fence CLUSTER NODE [--acknowledge] [--plan] [--yes] [--confirm TEXT] [--reason "
               "TEXT] [--json]",
               QT_TRANSLATE_NOOP(
                   "Core",
                   "The remaining node fences NODE. The command then checks that NODE leaves the "
                   "cluster and either rejoins or stays off. --acknowledge confirms to the cluster "
                   "that NODE is down (fence_ack_manual). Use it only when fencing is failing and "
                   "you have verified that NODE is powered off.")},
    Subcommand{
        "bmc", runBmc, QT_TRANSLATE_NOOP("Core", "configure a BMC, or show its sensors and events"),
        "bmc CLUSTER import | CLUSTER NODE show [--json] | CLUSTER NODE set ADDRESS | CLUSTER NODE "
        "trust FINGERPRINT",
        QT_TRANSLATE_NOOP(
            "Core",
            "import takes the missing BMC addresses from Pacemaker's fence devices. ADDRESS is "
            "login@host[:port], whose protocol is detected, or redfish://login@host[:port]. trust "
            "pins the SHA-256 fingerprint of a Redfish BMC's certificate, and replaces an earlier "
            "one. show prints the server's identity, sensors and event log.")},
    Subcommand{"power", runPower,
               QT_TRANSLATE_NOOP("Core", "control a machine's power through its BMC"),
               "power CLUSTER NODE status [--json] | on|off|cycle|reset|soft|identify [--plan] "
               "[--yes] [--confirm TEXT] [--reason TEXT] [--json]",
               QT_TRANSLATE_NOOP(
                   "Core",
                   "status queries the BMC directly from this computer and with ipmitool from "
                   "every other node, and shows each result. Commands are sent from this computer, "
                   "or with ipmitool from the other node if that fails; the power state is read "
                   "twice. A cluster member is never powered off. reset is for a hung node, soft "
                   "presses the power button, and identify turns on the identification LED.")},
    Subcommand{
        "power-failure", runPowerFailure,
        QT_TRANSLATE_NOOP("Core", "shut the cluster down before a UPS runs out"),
        "power-failure CLUSTER --deadline SECONDS [--first NODE] [--reason TEXT] "
        "--plan|--yes",
        QT_TRANSLATE_NOOP(
            "Core",
            "Stops the guests and both nodes in order, NODE first. If that is blocked or "
            "fails, the nodes are shut down directly. After two thirds of SECONDS, each node "
            "shuts itself down, even if it has lost contact with this computer. Exit status "
            "0 means that the ordered stop completed.")},
    Subcommand{
        "node", runNode,
        QT_TRANSLATE_NOOP("Core", "manage node maintenance, membership and shutdown"),
        "node CLUSTER ACTION NODE [--plan] [--yes] [--confirm TEXT] [--reason TEXT] [--json]",
        QT_TRANSLATE_NOOP(
            "Core",
            "ACTION is maintenance (evacuate NODE, then leave the cluster), end-maintenance, "
            "leave, join, restart-services (after a change), stop-rgmanager, start-rgmanager, "
            "reboot, shutdown, stop-both (NODE stops "
            "first), cold-start (NODE, which stopped last, is powered on first), quorum-alone "
            "(pvecm expected 1 on NODE, with the other nodes off), quorum-restore (undo "
            "quorum-alone), test-power-loss (power NODE off "
            "to test failover, then on again) or test-network-loss (the same with its network). "
            "test-quorum-loss (without NODE) briefly disconnects the quorum server. On "
            "Proxmox VE 4–9 and Pacemaker, disarm-ha and arm-ha apply to the whole cluster, "
            "refresh-packages downloads the package lists, update-both upgrades each node in turn "
            "(NODE first) or resumes an update, and abandon-update forgets an unfinished one.")},
    Subcommand{
        "migrate", runMigrate, QT_TRANSLATE_NOOP("Core", "move running guests to the other node"),
        "migrate CLUSTER VMID [NODE] | CLUSTER --empty NODE [--plan] [--yes] [--json]",
        QT_TRANSLATE_NOOP("Core",
                          "Migrates guests live, with rgmanager if it manages the guest and with "
                          "qm otherwise. --empty migrates all guests running on NODE.")},
    Subcommand{
        "ha", runHa, QT_TRANSLATE_NOOP("Core", "start and stop guests and their HA services"),
        "ha CLUSTER status [--json] | CLUSTER ACTION VMID [NODE] [--plan] [--yes] [--confirm TEXT] "
        "[--reason TEXT] [--json]",
        QT_TRANSLATE_NOOP(
            "Core",
            "For an HA service, ACTION is enable, disable, relocate, restart, freeze, thaw or "
            "recover (from the failed state). For a guest not under HA, ACTION is start, shutdown, "
            "stop, reset or take-over (from a failed Proxmox VE node). On Proxmox VE 4 to 9, add "
            "puts a guest under HA and remove takes it "
            "out; protect replicates the guests VMID... and puts them under HA, and unprotect "
            "undoes that. On Pacemaker, clear removes the constraints that ban it from a node.")},
    Subcommand{"replication", runReplication,
               QT_TRANSLATE_NOOP("Core", "list ZFS pools and replication jobs"),
               "replication CLUSTER [--json]",
               QT_TRANSLATE_NOOP("Core",
                                 "For Proxmox VE 4 to 9. Also lists the guests that are not "
                                 "replicated, and the age of each guest's data after the last "
                                 "failover. Exit status 1 means that a job or its pool needs "
                                 "attention.")},
    Subcommand{"replicate", runReplicate,
               QT_TRANSLATE_NOOP("Core", "run the replication job of a guest now"),
               "replicate CLUSTER VMID [--plan] [--yes] [--json]",
               QT_TRANSLATE_NOOP("Core",
                                 "For Proxmox VE 4 to 9. Waits for a replication in progress, "
                                 "requests a new one and checks that the replica is newer.")},
    Subcommand{
        "drbd", runDrbd, QT_TRANSLATE_NOOP("Core", "manage a DRBD resource on one node"),
        "drbd CLUSTER ACTION RESOURCE NODE [KIB] [--plan] [--yes] [--confirm TEXT] [--reason TEXT] "
        "[--json]",
        QT_TRANSLATE_NOOP(
            "Core",
            "ACTION is connect, disconnect, pause-sync, resume-sync, verify, repair (after a "
            "verify, copy the out-of-sync blocks to NODE), invalidate (discard the copy on NODE "
            "and resync it in full), primary, secondary, attach, detach, adjust or rate. rate sets "
            "the resync rate to KIB per second until the next adjust; without KIB, it restores the "
            "configured rate.")},
    Subcommand{
        "split-brain", runSplitBrain,
        QT_TRANSLATE_NOOP("Core", "show and repair a split brain, and restore saved copies"),
        "split-brain CLUSTER [--json] | CLUSTER RESOURCE --discard NODE [--folder FOLDER] "
        "[--save VOLUMES] [--give-up VOLUMES] [--leave-copies] | CLUSTER RESOURCE --finish "
        "[--folder FOLDER] | "
        "CLUSTER RESOURCE --acknowledge | CLUSTER --restore NAME [--from NODE] [--folder FOLDER] "
        "[--force] | "
        "CLUSTER --drop NAME [--from NODE] [--force] "
        "[--plan] [--yes] [--confirm TEXT] [--reason TEXT] [--json]",
        QT_TRANSLATE_NOOP(
            "Core",
            "With CLUSTER alone, lists split brains, unfinished repairs and saved copies; exit "
            "status 1 means that a resource is disconnected. --discard saves the volumes of NODE "
            "to FOLDER on that node, overwrites them from the other node, and verifies that the "
            "other node did not change. --save adds volumes and --give-up excludes them "
            "(GROUP/VOLUME, separated by commas). A guest whose data was saved stays stopped until "
            "--restore restores its copy or --drop abandons it; NAME is a guest ID or a volume. "
            "--force proceeds even if the operation is not recommended. --finish resumes an "
            "interrupted repair. --acknowledge clears the warning about writes that DRBD "
            "discarded. --leave-copies is the default.")},
    Subcommand{
        "incidents", runIncidents, QT_TRANSLATE_NOOP("Core", "list, annotate and export incidents"),
        "incidents CLUSTER [list] [--offline] [--json] | CLUSTER show ID [--json] | CLUSTER note "
        "ID TEXT | CLUSTER acknowledge ID [TEXT] | CLUSTER export ID FILE [--format md|html|pdf] | "
        "CLUSTER watcher MACHINE|none [--data FOLDER] [--host-key FINGERPRINT]",
        QT_TRANSLATE_NOOP(
            "Core",
            "list also reads the watcher and the nodes' logs, unless --offline is given. ID is an "
            "ID from the list, or latest. export writes a report in the format that the suffix of "
            "FILE names. watcher sets the machine that runs binomectl watch, through which "
            "consoles share incidents, notes and acknowledgements.")},
    Subcommand{"journal", runJournal,
               QT_TRANSLATE_NOOP("Core", "show this computer's audit log for a cluster"),
               "journal CLUSTER [--json]",
               QT_TRANSLATE_NOOP("Core",
                                 "Lists actions, newest first, with user, reason and result. The "
                                 "integrity of every audit log line is verified. Exit status 1 "
                                 "means that a line was modified or is missing.")},
    Subcommand{"bundle", runBundle,
               QT_TRANSLATE_NOOP("Core", "save a diagnostic bundle for support"),
               "bundle CLUSTER FILE",
               QT_TRANSLATE_NOOP(
                   "Core",
                   "Polls the cluster once and writes FILE, a ZIP archive with the snapshot, the "
                   "last output of every probe, cluster.conf, the timeline, the audit log and "
                   "versions. Passwords are removed; names and addresses are included.")},
};

QString translated(const char *text)
{
    return Core::rendered(Core::message(text));
}
} // namespace

std::span<const Subcommand> subcommands()
{
    return commands;
}

QString helpText(const Subcommand &command)
{
    QString text = translated(QT_TRANSLATE_NOOP("Core", "Usage:")) + QStringLiteral(" binomectl ")
        + QString::fromLatin1(command.usage) + u'\n' + translated(command.help) + u'\n';
    if (QByteArrayView(command.usage).contains("--plan"))
        text += translated(QT_TRANSLATE_NOOP(
                    "Core",
                    "--plan prints the plan without running it. --yes skips the prompts. --confirm "
                    "supplies the confirmation text, which is required in addition to --yes when a "
                    "plan overrides a cluster safeguard or leaves another service stopped. --json "
                    "prints one JSON document."))
            + u'\n';
    if (command.run == runParse) {
        QStringList names;
        for (const Format &format : formats())
            names << QString::fromLatin1(format.name);
        text += Core::rendered(
                    Core::Message::tr("FORMAT is one of: %1", {names.join(QStringLiteral(", "))}))
            + u'\n';
    }
    return text;
}

QByteArray printable(QString text)
{
    text.replace(QStringLiteral("\r\n"), QStringLiteral("\n"));
    for (QChar &character : text) {
        if (character.category() == QChar::Other_Control && character != u'\n'
            && character != u'\t')
            character = QChar::ReplacementCharacter;
    }
    return text.toUtf8();
}

void say(const QString &text)
{
    Core::writeTo(stdout, printable(text));
}

void sayLine(const Core::Message &text)
{
    say(Core::rendered(text) + u'\n');
}

void complain(const QString &text)
{
    Core::writeTo(stderr, printable(QStringLiteral("binomectl: ") + text + u'\n'));
}

void complain(const Core::Message &text)
{
    complain(Core::rendered(text));
}

int ended(int code, const Core::Message &why)
{
    complain(why);
    return code;
}

int wrongUsage(const Core::Message &what, const char *commandName)
{
    complain(what);
    const QString topic = commandName ? QString::fromLatin1(commandName) + QStringLiteral(" --help")
                                      : QStringLiteral("--help");
    complain(Core::rendered(Core::Message::tr("see: %1", {QStringLiteral("binomectl ") + topic})));
    return WrongUsage;
}

std::optional<int> unknownOption(const QStringList &arguments, const char *commandName,
                                 bool takesInput)
{
    for (const QString &argument : arguments) {
        if (argument.startsWith(u'-') && !(takesInput && argument == QStringLiteral("-")))
            return wrongUsage(Core::Message::tr("unknown option %1", {argument}), commandName);
    }
    return std::nullopt;
}
} // namespace Ctl
