// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/setup.h"

#include "core/base/terminal.h"
#include "core/config/bmcpasswordfile.h"
#include "core/config/profilefile.h"
#include "core/ctl/actioncall.h"
#include "core/ctl/commandline.h"
#include "core/ctl/commands/addcluster.h"
#include "core/ctl/commands/validateprofile.h"
#include "core/ctl/console.h"
#include "core/ctl/setupcall.h"
#include "core/ctl/setupconfirmations.h"
#include "core/setup/commonsettings.h"
#include "core/setup/debian/growdiskstage.h"
#include "core/setup/runbook.h"

#include <algorithm>

#include <algorithm>

namespace Ctl
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
constexpr Option quorumServerOption{
    "--quorum-server", "ADDRESS",
    QT_TRANSLATE_NOOP("Core", "Add [user@]host[:port] to the profile.")};
constexpr Option diskSizeOption{"--size", "GUEST:SIZE",
                                QT_TRANSLATE_NOOP("Core", "The new size for the stage grow-disk.")};

QStringList stageIds()
{
    QStringList ids;
    for (const Platform &platform : allPlatforms()) {
        for (const Stage &stage : platform.stages)
            ids << QString::fromLatin1(stage.id);
    }
    ids.removeDuplicates();
    return ids;
}

// A plan that leaves its stage unchanged is not run again, because it might be a fence test.
int applySetup(const SetupCall &call)
{
    const ActionOptions &options = call.options;
    std::optional<Message> previous;
    for (;;) {
        const auto checked = call.checkSetupStages();
        if (!checked)
            return checked.error();
        const QList<StageStatus> &stages = checked->stages;
        const auto next = std::ranges::find_if_not(stages, isDoneOrSkipped);
        // A repair that has run has nothing left to check, which is not worth a line.
        if (previous && !call.stage.isEmpty() && stages.first().stage->isRepair
            && stages.first().report.state == StageState::Skipped)
            return Done;
        if (next == stages.end() || next->report.state == StageState::Unknown
            || next->report.summary == previous)
            return call.report(stages);
        if (!previous && options.yes && !options.json)
            writeToTerminal(
                stderr,
                printable(missingConfirmationsText(stages, checked->state, options.confirm)));
        previous = next->report.summary;
        const int code = call.runStage(*next->stage, StageDirection::Apply);
        if (code != Done || options.plan || options.json)
            return code;
    }
}

int runSetupAction(SetupCall &call, const QString &action)
{
    if (action == u"runbook" || action == u"export") {
        printToStdout(action == u"runbook"
                          ? setupRunbook({call.spec})
                          : QString::fromUtf8(toJson(exportedSetup(call.profile))));
        return Done;
    }
    if (action == u"check" || action == u"undo") {
        const auto checked = call.checkSetupStages();
        if (!checked)
            return checked.error();
        return action == u"check"
            ? call.report(checked->stages)
            : call.runStage(*checked->stages.first().stage, StageDirection::Undo);
    }
    call.options.plan = call.options.plan || action == u"plan";
    return applySetup(call);
}

std::optional<int> parseSetupActionAndStage(const QStringList &arguments, SetupCall &call)
{
    const QStringList actions{u"check"_s, u"plan"_s,    u"apply"_s,
                              u"undo"_s,  u"runbook"_s, u"export"_s};
    if (arguments.size() > 3 || !actions.contains(arguments.value(1)))
        return wrongUsage(Message::tr("expected a CLUSTER and one of: %1", {actions.join(u", ")}),
                          "setup");
    const QStringList ids = stageIds();
    call.stage = arguments.value(2);
    if (ids.contains(call.stage) || (arguments.size() == 2 && arguments[1] != u"undo"))
        return std::nullopt;
    return wrongUsage(Message::tr("STAGE is one of: %1", {ids.join(u", ")}), "setup");
}

// The size applies to this run only, and is never saved.
std::optional<int> parseDiskSizeOption(const std::optional<QString> &argument, SetupCall &call)
{
    if (!argument)
        return std::nullopt;
    QJsonObject &settings = call.profile.unknown;
    const QString guest = argument->section(u':', 0, 0);
    const QString size = argument->section(u':', 1);
    setSetupValue(settings, QString::fromLatin1(guestNameSetting().key), guest);
    setSetupValue(settings, QString::fromLatin1(grownDiskSetting().key), size);
    const Expected<SetupSpec> spec = setupSpecOf(call.profile);
    if (!spec || guest.isEmpty() || size.isEmpty()
        || call.stage != QLatin1StringView(growDiskStage().id))
        return wrongUsage(
            Message::tr("--size requires the stage grow-disk and GUEST:SIZE, such as vm1:64G"),
            "setup");
    call.spec = *spec;
    return std::nullopt;
}

// The new quorum server is saved only by a command that applies it.
std::optional<int> loadSetup(const QStringList &arguments, const std::optional<QString> &server,
                             SetupCall &call)
{
    const std::variant<ClusterProfile, int> loaded = loadProfileOrExitCode(arguments[0], "setup");
    if (const int *wrong = std::get_if<int>(&loaded))
        return *wrong;
    call.profile = std::get<ClusterProfile>(loaded);
    if (server)
        setQuorumServer(call.profile, *server);
    const Expected<SetupSpec> spec = profileFromJson(toJson(call.profile)).and_then(setupSpecOf);
    if (!spec)
        return ended(BadInput, withProfileLocation(spec.error(), arguments[0]).what);
    call.spec = *spec;
    if (!server || arguments[1] != u"apply" || call.options.plan)
        return std::nullopt;
    const Expected<void> saved = saveProfile(call.profile, profileFileOf(arguments[0]));
    return saved ? std::nullopt : std::optional(ended(NotWell, saved.error().what));
}

int runSetup(const CommandLine &line)
{
    const QStringList &rest = line.operands();
    if (line.has(validateOption))
        return rest.size() == 1 ? validateProfile(rest.first(), "setup")
                                : wrongUsage(Message::tr("expected one CLUSTER"), "setup");
    SetupCall call;
    call.options = actionOptionsOf(line);
    call.hostKeys = line.values(hostKeyOption);
    std::optional<int> wrong = checkFingerprints(call.hostKeys, "setup");
    if (!wrong)
        wrong = parseSetupActionAndStage(rest, call);
    if (!wrong)
        wrong = loadSetup(rest, line.value(quorumServerOption), call);
    if (!wrong && line.has(newDiskOption) && !call.stage.startsWith(u"replace-"))
        wrong = wrongNewDiskUsage();
    if (!wrong)
        wrong = call.useNewDisk(line.value(newDiskOption));
    if (!wrong)
        wrong = parseDiskSizeOption(line.value(diskSizeOption), call);
    if (wrong)
        return *wrong;
    call.bmcPasswords = toBmcPasswords(givenBmcPasswords());
    if (const std::optional<QString> path = line.value(pduPasswordOption)) {
        const Expected<QMap<NodeName, QString>> lines = readNodePasswords(*path, call.profile);
        if (!lines)
            return ended(BadInput, lines.error().what);
        call.pduPasswords = toBmcPasswords(*lines);
    }
    return runSetupAction(call, rest[1]);
}
} // namespace

Subcommand setupSubcommand()
{
    return {
        .name = "setup",
        .run = runSetup,
        .summary
        = QT_TRANSLATE_NOOP("Core", "set up a cluster and its alerts; replace a node or a disk"),
        .manual = "binomectl-setup",
        .forms
        = {{.usage = "CLUSTER check [STAGE]",
            .help
            = QT_TRANSLATE_NOOP("Core",
                                "Report each stage and change nothing. Exit status 1 means that a "
                                "stage is not done."),
            .aliases = {"setup CLUSTER"}},
           {"CLUSTER plan [STAGE]", QT_TRANSLATE_NOOP("Core", "Print the next plan.")},
           {"CLUSTER apply [STAGE]",
            QT_TRANSLATE_NOOP(
                "Core",
                "Run every remaining plan, including the fence tests and the failover drill, which "
                "reboot nodes. With --json, run only the next one.")},
           {"CLUSTER apply alerts",
            QT_TRANSLATE_NOOP("Core",
                              "Install the watcher, which sends alerts, on the machine that the "
                              "profile names as watcher.")},
           {"CLUSTER apply replace-disk --new-disk NODE:DEVICE",
            QT_TRANSLATE_NOOP("Core", "Rebuild the DRBD volumes of a failed disk on a new one.")},
           {"CLUSTER apply grow-disk --size GUEST:SIZE",
            QT_TRANSLATE_NOOP("Core", "Enlarge the disk of a running guest that setup created.")},
           {"CLUSTER undo STAGE", QT_TRANSLATE_NOOP("Core", "Revert one stage.")},
           {"CLUSTER runbook", QT_TRANSLATE_NOOP("Core", "Print all commands as Markdown.")},
           {"CLUSTER export",
            QT_TRANSLATE_NOOP("Core", "Print a profile from which another cluster can be built.")},
           {"CLUSTER --validate",
            QT_TRANSLATE_NOOP("Core", "Check the setup file without connecting."),
            QList<Option>{validateOption}}},
        .options = withActionOptions({pduPasswordOption, quorumServerOption, newDiskOption,
                                      diskSizeOption, hostKeyOption, validateOption}),
        .notes = QT_TRANSLATE_NOOP("Core",
                                   "To replace a node, install it with the same name and address, "
                                   "then run binomectl node CLUSTER restore NODE."),
        .example = "setup pair.json apply --bmc-password-file bmc.txt",
        .choicePlaceholder = "STAGE",
        .choices = stageIds};
}
} // namespace Ctl
