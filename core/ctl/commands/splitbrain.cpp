// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/splitbrain.h"

#include "core/action/splitbrain/dismissplans.h"
#include "core/action/splitbrain/repairplan.h"
#include "core/action/splitbrain/restoreplan.h"
#include "core/base/terminal.h"
#include "core/ctl/actioncall.h"
#include "core/ctl/commandline.h"
#include "core/ctl/console.h"
#include "core/ctl/output/repairstate.h"
#include "core/ctl/output/splitsides.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/guests.h"
#include "core/model/prediction/clusterkind.h"
#include "core/store/journal.h"

#include <QCoreApplication>

#include <limits>

namespace Ctl
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
constexpr Option discardOption{"--discard", "NODE",
                               QT_TRANSLATE_NOOP("Core", "The node whose data is overwritten.")};
constexpr Option folderOption{
    "--folder", "FOLDER", QT_TRANSLATE_NOOP("Core", "The folder for saved copies, on that node.")};
constexpr Option saveOption{"--save", "VOLUMES",
                            QT_TRANSLATE_NOOP("Core", "Save these volumes too.")};
constexpr Option giveUpOption{"--give-up", "VOLUMES",
                              QT_TRANSLATE_NOOP("Core", "Do not save these volumes.")};
constexpr Option leaveCopiesOption{
    "--leave-copies", "", QT_TRANSLATE_NOOP("Core", "Keep the saved copies. This is the default.")};
constexpr Option finishOption{"--finish", "",
                              QT_TRANSLATE_NOOP("Core", "Resume an interrupted repair.")};
constexpr Option acknowledgeLossOption{
    "--acknowledge", "",
    QT_TRANSLATE_NOOP("Core", "Clear the warning about writes that DRBD discarded.")};
constexpr Option restoreOption{"--restore", "NAME",
                               QT_TRANSLATE_NOOP("Core", "Restore a saved copy.")};
constexpr Option dropOption{"--drop", "NAME", QT_TRANSLATE_NOOP("Core", "Abandon a saved copy.")};
constexpr Option fromOption{"--from", "NODE",
                            QT_TRANSLATE_NOOP("Core", "The node that has the saved copy.")};
constexpr Option forceOption{
    "--force", "", QT_TRANSLATE_NOOP("Core", "Restore or drop even if it is not recommended.")};

constexpr const char *splitBrainCommand = "split-brain";

struct SplitBrainOptions {
    std::optional<QString> discard, folder, save, giveUp;
    std::optional<QString> restore, drop, from;
    bool finish = false;
    bool force = false;

    bool actsOnSavedCopy() const { return restore || drop; }
};

SplitBrainOptions splitBrainOptionsOf(const CommandLine &line)
{
    const QString action = line.operands().value(1);
    const std::optional<QString> copy = line.argument("NAME");
    return {.discard = line.value(discardOption),
            .folder = line.value(folderOption),
            .save = line.value(saveOption),
            .giveUp = line.value(giveUpOption),
            .restore = action == u"restore" ? copy : std::nullopt,
            .drop = action == u"drop" ? copy : std::nullopt,
            .from = line.value(fromOption),
            .finish = action == u"finish",
            .force = line.has(forceOption)};
}

// With --plan, interrupted audit log entries are not closed first, so they all count as ended here.
Expected<SplitBrainPast> loadSplitBrainHistory(Session &session, const ResourceName &resource,
                                               bool isPlanOnly)
{
    const auto entries = session.journal().entries(std::numeric_limits<int>::max()).result();
    return entries.map([&](QList<JournalEntry> all) {
        for (JournalEntry &entry : all) {
            if (isPlanOnly && !entry.outcome)
                entry.outcome = Outcome{OutcomeKind::Unknown, -1, {}};
        }
        return repairHistoryFromAuditLog(all, session.profile().name, resource,
                                         kindOf(*session.store().current()).haTool());
    });
}

MakePlanner repairPlanner(const SplitBrainOptions &options, const ResourceName &resource,
                          bool isPlanOnly)
{
    const auto volumes = [](const std::optional<QString> &list) {
        return list.value_or(QString()).split(u',', Qt::SkipEmptyParts);
    };
    return [=](Session &session) -> std::variant<Planner, int> {
        const Expected<SplitBrainPast> past = loadSplitBrainHistory(session, resource, isPlanOnly);
        if (!past)
            return ended(NotWell, past.error().what);
        const RepairRequest request{.resource = resource,
                                    .victim = NodeName(options.discard.value_or(QString())),
                                    .folder = options.folder.value_or(QString()),
                                    .save = volumes(options.save),
                                    .giveUp = volumes(options.giveUp),
                                    .past = *past};
        return [request](const ClusterSnapshot &now) { return planRepair(request, now); };
    };
}

Planner savedCopyActionPlanner(const SplitBrainOptions &options)
{
    const QString name = options.restore ? *options.restore : options.drop.value_or(QString());
    const int guest = name.toInt();
    const CopyRequest request{.owner
                              = guest > 0 ? CopyOwner{.guest = guest} : CopyOwner{.name = name},
                              .from = NodeName(options.from.value_or(QString())),
                              .force = options.force,
                              .folder = options.folder.value_or(QString())};
    const auto plan = options.restore ? planRestore : planDrop;
    return [request, plan](const ClusterSnapshot &now) {
        // Pacemaker's guests have names, as volumes do.
        CopyRequest named = request;
        if (const int id = idFromGuestName(request.owner.name);
            request.owner.guest == 0 && guestWithId(id, now))
            named.owner.guest = id;
        return plan(named, now);
    };
}

MakePlanner plannerOf(const SplitBrainOptions &options, const ResourceName &resource,
                      bool isPlanOnly)
{
    if (options.discard || options.finish)
        return repairPlanner(options, resource, isPlanOnly);
    const Planner planner = options.actsOnSavedCopy()
        ? savedCopyActionPlanner(options)
        : [resource](const ClusterSnapshot &now) { return planAcknowledgeLoss(resource, now); };
    return [planner](Session &) { return planner; };
}

// Nodes that may have DRBD, and whose DRBD state is unknown.
QStringList nodesWithUnknownDrbdState(const ClusterSnapshot &snapshot)
{
    QStringList names;
    for (const NodeName &node : nodesOf(snapshot)) {
        const Machine &machine = machineOf(snapshot, node);
        if (!isMachineReachable(machine) || machine.providers.isEmpty() || machine.drbd.error)
            names << node.text();
    }
    return names;
}

// `name`: the cluster as the user typed it, for the suggested commands.
int showState(const ClusterProfile &profile, const QString &name, bool json)
{
    OneCluster cluster(profile, actionWaitLimit);
    QObject::connect(&cluster, &OneCluster::ready, &cluster, [&cluster, name, json] {
        const SnapshotPtr snapshot = cluster.session().store().current();
        const QList<SplitBrain> all = splitBrains(*snapshot);
        const QStringList unread = nodesWithUnknownDrbdState(*snapshot);
        const bool allNodesUnread = unread.size() == nodesOf(*snapshot).size();
        if (!unread.isEmpty())
            printErrorLine(
                Message::tr("The state of DRBD cannot be read on %1", {unread.join(u", "_s)}));
        if (json)
            writeToTerminal(stdout,
                            sidesDocument(cluster.session().profile().name, all, *snapshot));
        else if (!allNodesUnread)
            printToStdout(sidesText(all) + repairStateText(name, *snapshot));
        QCoreApplication::exit(all.isEmpty() && !allNodesUnread ? Done : NotWell);
    });
    return QCoreApplication::exec();
}

int runSplitBrain(const CommandLine &line)
{
    if (!line.form())
        return wrongUsage(Message::tr("missing CLUSTER"), splitBrainCommand);
    const SplitBrainOptions options = splitBrainOptionsOf(line);
    ActionOptions action = actionOptionsOf(line);
    if (line.operands().value(1) == u"repair" && options.discard.value_or(QString()).isEmpty())
        return wrongUsage(Message::tr("--discard must name the node whose data is overwritten"),
                          splitBrainCommand);
    const QString name = line.argument("CLUSTER");
    const std::variant<ClusterProfile, int> profile
        = loadProfileOrExitCode(name, splitBrainCommand);
    if (const int *wrong = std::get_if<int>(&profile))
        return *wrong;
    if (line.operands().value(1, u"list"_s) == u"list")
        return showState(std::get<ClusterProfile>(profile), name, action.json);
    action.epilogue = [name](const ClusterSnapshot &now) { return repairStateText(name, now); };
    return runAction(std::get<ClusterProfile>(profile), action,
                     plannerOf(options, ResourceName(line.argument("RESOURCE")), action.plan),
                     splitBrainCommand);
}

QList<Form> splitBrainForms()
{
    const QList<Option> common
        = withActionOptions({folderOption, saveOption, giveUpOption, leaveCopiesOption});
    const QList<Option> forCopies = common + QList<Option>{fromOption, forceOption};
    return {
        {.usage = "CLUSTER [list]",
         .help = QT_TRANSLATE_NOOP("Core",
                                   "List split brains, unfinished repairs and saved copies. Exit "
                                   "status 1 means that a resource is disconnected."),
         .only = common},
        {.usage = "CLUSTER repair RESOURCE --discard NODE",
         .help = QT_TRANSLATE_NOOP("Core",
                                   "Save the volumes of NODE, overwrite them from the other node, "
                                   "and verify that the other node did not change."),
         .only = common,
         .aliases = {"split-brain CLUSTER RESOURCE --discard NODE"}},
        {.usage = "CLUSTER finish RESOURCE",
         .help = QT_TRANSLATE_NOOP("Core", "Resume an interrupted repair."),
         .only = common,
         .aliases = {"split-brain CLUSTER RESOURCE --finish"}},
        {.usage = "CLUSTER acknowledge RESOURCE",
         .help = QT_TRANSLATE_NOOP("Core", "Clear the warning about writes that DRBD discarded."),
         .only = common,
         .aliases = {"split-brain CLUSTER RESOURCE --acknowledge"}},
        {.usage = "CLUSTER restore NAME",
         .help = QT_TRANSLATE_NOOP("Core", "Restore a saved copy."),
         .only = forCopies,
         .aliases = {"split-brain CLUSTER --restore NAME"}},
        {.usage = "CLUSTER drop NAME",
         .help = QT_TRANSLATE_NOOP("Core", "Abandon a saved copy."),
         .only = forCopies,
         .aliases = {"split-brain CLUSTER --drop NAME"}}};
}
} // namespace

Subcommand splitBrainSubcommand()
{
    return {.name = "split-brain",
            .run = runSplitBrain,
            .summary
            = QT_TRANSLATE_NOOP("Core", "show and repair a split brain, and restore saved copies"),
            .manual = "binomectl-drbd",
            .forms = splitBrainForms(),
            .options = withActionOptions({discardOption, folderOption, saveOption, giveUpOption,
                                          leaveCopiesOption, fromOption, forceOption}),
            .notes = QT_TRANSLATE_NOOP(
                "Core",
                "A guest whose data was saved stays stopped until its copy is restored or dropped. "
                "NAME is a guest ID or a volume. VOLUMES are GROUP/VOLUME, separated by commas."),
            .example = "split-brain production repair r1 --discard node2 --plan",
            .aliasOptions = {finishOption, acknowledgeLossOption, restoreOption, dropOption}};
}
} // namespace Ctl
