// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commandtable.h"

#include "core/base/terminal.h"
#include "core/ctl/bundle.h"
#include "core/ctl/conf.h"
#include "core/ctl/formats.h"
#include "core/ctl/journal.h"
#include "core/ctl/lint.h"
#include "core/ctl/parse.h"
#include "core/ctl/risk.h"
#include "core/ctl/splitbrain.h"
#include "core/ctl/status.h"
#include "core/ctl/verbs.h"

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
    Subcommand{"status", runStatus,
               QT_TRANSLATE_NOOP("Core", "observe a cluster once and say how it is"),
               "status CLUSTER [--json] [--watch]",
               QT_TRANSLATE_NOOP(
                   "Core",
                   "CLUSTER is the name of a saved cluster or the file of its profile. --watch "
                   "goes on and prints one JSON line a change. Exit status 0: healthy, 1: not.")},
    Subcommand{"risk", runRisk, QT_TRANSLATE_NOOP("Core", "accept or reopen a design risk"),
               "risk CLUSTER accept|reopen ID",
               QT_TRANSLATE_NOOP(
                   "Core",
                   "An accepted risk stays listed, but the Failover verdict no longer counts it. "
                   "The status command shows the ID of each risk. Only the profile is changed.")},
    Subcommand{
        "lint", runLint,
        QT_TRANSLATE_NOOP("Core", "check a cluster.conf or corosync.conf off line"),
        "lint FILE [--against RUNNING] [--corosync VERSION] [--stack pacemaker|pve] [--json]",
        QT_TRANSLATE_NOOP("Core",
                          "Says what is wrong in a cluster.conf, where and why. RUNNING is the "
                          "file that runs now: the version must be above its own, and each change "
                          "is said with when it takes effect. Exit status 1: there is an error.")},
    Subcommand{
        "conf", runConf,
        QT_TRANSLATE_NOOP("Core", "compare, activate and look back at versions of cluster.conf"),
        "conf diff A B [--json] | diff CLUSTER FROM TO [--json] | history CLUSTER [--offline] "
        "[--json] | activate|rescue CLUSTER FILE | rollback CLUSTER VERSION [--plan] [--yes] "
        "[--confirm TEXT] [--reason TEXT] [--json]",
        QT_TRANSLATE_NOOP(
            "Core",
            "diff compares two files, or two versions of a cluster's, by line and by what they "
            "say; passwords are masked. FROM and TO are a version (12, or @5 by its number in the "
            "history), committed, local, pending, one of these on one node (node2:local), or a "
            "file. history lists every version that was ever seen; --offline does not ask the "
            "cluster first. activate writes FILE beside cluster.conf, lets the node validate it, "
            "activates it and looks for it on every member; rollback does so with an earlier "
            "version, under the next number and with the passwords that the nodes have now; rescue "
            "restores FILE where no node has quorum.")},
    Subcommand{
        "fence", runFence, QT_TRANSLATE_NOOP("Core", "let the cluster fence a node"),
        "fence CLUSTER NODE [--acknowledge] [--plan] [--yes] [--confirm TEXT] [--reason "
        "TEXT] [--json]",
        QT_TRANSLATE_NOOP(
            "Core",
            "The node that stays fences NODE; it is then seen to leave, and to come back or to "
            "stay off. --acknowledge tells the cluster that NODE is dead (fence_ack_manual), while "
            "fencing it fails and after its power was seen to be off.")},
    Subcommand{"power", runPower, QT_TRANSLATE_NOOP("Core", "switch a machine by its BMC"),
               "power CLUSTER NODE status [--json] | on|off|cycle|reset|soft|identify [--plan] "
               "[--yes] [--confirm TEXT] [--reason TEXT] [--json]",
               QT_TRANSLATE_NOOP(
                   "Core",
                   "status asks the BMC by this computer's own session and by ipmitool on every "
                   "other node, and says what each was told. Orders go by this computer's own "
                   "session, or by ipmitool on the other node where that fails; the state is read "
                   "twice. A member of the cluster is never switched off; reset is for one that "
                   "hangs, soft presses the power button, identify lights the lamp.")},
    Subcommand{
        "node", runNode,
        QT_TRANSLATE_NOOP("Core", "take a node out of the cluster and back, or down"),
        "node CLUSTER ACTION NODE [--plan] [--yes] [--confirm TEXT] [--reason TEXT] [--json]",
        QT_TRANSLATE_NOOP(
            "Core",
            "ACTION is maintenance (emptied, then out of the cluster), end-maintenance, leave, "
            "join, stop-rgmanager, start-rgmanager, reboot, shutdown, stop-both (NODE goes down "
            "first), cold-start (NODE, which went down last, is switched on first), quorum-alone "
            "(pvecm expected 1 on NODE, the others off), test-power-loss (the power of NODE is cut "
            "to see the failover, and comes back), test-network-loss (its network is, likewise), "
            "or on today's clusters disarm-ha and arm-ha, for the whole of it.")},
    Subcommand{"migrate", runMigrate,
               QT_TRANSLATE_NOOP("Core", "move running guests to the other node"),
               "migrate CLUSTER VMID [NODE] | CLUSTER --empty NODE [--plan] [--yes] [--json]",
               QT_TRANSLATE_NOOP("Core",
                                 "Without stopping them: by rgmanager where it runs the guest, "
                                 "else by qm. --empty moves every guest that runs on NODE.")},
    Subcommand{
        "ha", runHa, QT_TRANSLATE_NOOP("Core", "start and stop guests and their HA services"),
        "ha CLUSTER ACTION VMID [NODE] [--plan] [--yes] [--confirm TEXT] [--reason TEXT] [--json]",
        QT_TRANSLATE_NOOP(
            "Core",
            "ACTION of the HA service: enable, disable, relocate, restart, freeze, thaw, or "
            "recover, out of failed. ACTION of a guest that is not under HA: start, shutdown, "
            "stop, reset. On Proxmox VE 4 to 9 add puts a guest under HA, and remove takes it out; "
            "under Pacemaker clear takes away what bans it from a node.")},
    Subcommand{
        "drbd", runDrbd, QT_TRANSLATE_NOOP("Core", "act on one side of a DRBD resource"),
        "drbd CLUSTER ACTION RESOURCE NODE [KIB] [--plan] [--yes] [--confirm TEXT] [--reason TEXT] "
        "[--json]",
        QT_TRANSLATE_NOOP(
            "Core",
            "ACTION is connect, disconnect, pause-sync, resume-sync, verify, repair (after a "
            "verify: the blocks that differ are copied to NODE), invalidate (the copy of NODE is "
            "thrown away and made again), primary, secondary, attach, detach, adjust, or rate: of "
            "the resync, KIB a second until the next adjust, or without KIB the configured one.")},
    Subcommand{
        "split-brain", runSplitBrain,
        QT_TRANSLATE_NOOP("Core", "show and repair a split brain, and restore saved copies"),
        "split-brain CLUSTER [--json] | CLUSTER RESOURCE --discard NODE [--folder FOLDER] "
        "[--save VOLUMES] [--give-up VOLUMES] [--leave-copies] | CLUSTER RESOURCE --finish | "
        "CLUSTER RESOURCE --acknowledge | CLUSTER --restore NAME [--from NODE] [--force] | "
        "CLUSTER --drop NAME [--from NODE] [--force] "
        "[--plan] [--yes] [--confirm TEXT] [--reason TEXT] [--json]",
        QT_TRANSLATE_NOOP(
            "Core",
            "With CLUSTER alone, lists split brains, unfinished repairs and saved copies; exit "
            "status 1 means that a resource is disconnected. --discard saves the volumes of NODE "
            "to FOLDER on that node, overwrites them from the other node, and verifies that the "
            "other node did not change. --save adds volumes and --give-up leaves them out "
            "(GROUP/VOLUME, separated by commas). A guest whose data was saved stays stopped until "
            "--restore writes its copy back or --drop gives it up; NAME is a guest ID or a volume. "
            "--force proceeds when that is not recommended. --finish resumes an interrupted "
            "repair. "
            "--acknowledge clears the warning about writes that DRBD discarded. --leave-copies is "
            "the default.")},
    Subcommand{
        "journal", runJournal,
        QT_TRANSLATE_NOOP("Core", "list what was done to a cluster from this computer"),
        "journal CLUSTER [--json]",
        QT_TRANSLATE_NOOP("Core",
                          "The newest first, with who, why and how it ended. Every line of the "
                          "journal is checked. Exit status 1: one was changed or is missing.")},
    Subcommand{"bundle", runBundle,
               QT_TRANSLATE_NOOP("Core", "save a diagnostic bundle for somebody who helps"),
               "bundle CLUSTER FILE",
               QT_TRANSLATE_NOOP(
                   "Core",
                   "Observes the cluster once and writes FILE, a ZIP archive: the snapshot, the "
                   "last output of every question, cluster.conf, the timeline, the journal, "
                   "versions. Passwords are taken out; names and addresses are in it.")},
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
                    "--plan prints the plan and does nothing; --yes asks nothing. --confirm gives "
                    "what has to be typed: where a plan overrides what protects the cluster, --yes "
                    "alone is not enough. --json prints one document."))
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
