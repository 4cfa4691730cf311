// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/conf.h"

#include "core/base/wideencoding.h"
#include "core/clusterconf/rollback.h"
#include "core/clusterconf/secretrestore.h"
#include "core/collect/conffeed.h"
#include "core/ctl/actioncall.h"
#include "core/ctl/commandline.h"
#include "core/ctl/commands/confdiff.h"
#include "core/ctl/commands/confhistory.h"
#include "core/ctl/commands/confversions.h"
#include "core/ctl/console.h"
#include "core/stack/stacks.h"

#include <QFile>
#include <QRegularExpression>

#include <algorithm>

namespace Ctl
{
namespace
{
using namespace Core;

// The nodes' current file is the base of the change. A version that another user has committed
// meanwhile is detected by its number, and the change is refused.
QByteArray committedConfChecksum(const ClusterSnapshot &snapshot)
{
    for (const Machine &machine : snapshot.machines) {
        if (machine.quorum.value && machine.quorum.value->quorate && machine.configFile.value)
            return machine.configFile.value->sha256;
    }
    return {};
}

ActivationRequest baseActivationRequest(const ClusterProfile &profile)
{
    ActivationRequest requestedActivation;
    for (const ProfileMachine &machine : profile.machines)
        requestedActivation.rootPrefixes.insert(machine.name, machine.rootPrefix);
    return requestedActivation;
}

// The first snapshot is the base of the change.
MakePlanner activationPlanner(ActivationRequest requestedActivation)
{
    return [requestedActivation](Session &session) mutable -> std::variant<Planner, int> {
        requestedActivation.openedSha256 = committedConfChecksum(*session.store().current());
        requestedActivation.running = session.conf().texts().value(0);
        return activationPlannerFor(requestedActivation);
    };
}

// The stored version `name` as the next version, with the nodes' current passwords. If there is
// none, prints the reason and returns the exit code.
std::variant<QByteArray, int> loadVersionForRollback(Session &session, const QString &name)
{
    const Expected<ConfVersions> versions = session.confHistory().versions().result();
    const Expected<ConfVersion> version = versions.and_then(
        [&](const ConfVersions &known) { return findConfVersion(known, name); });
    if (!version)
        return ended(version.error().kind == ErrorKind::Refused ? WrongUsage : NotWell,
                     version.error().what);
    const Expected<QByteArray> text = session.confHistory().text(version->id).result();
    const quint32 highest = std::max({highestNumber(*versions), session.conf().highestNumber(),
                                      highestVersionKnown(*session.store().current())});
    const Expected<Rollback> confRollbackPlanner = text.and_then([&](const QByteArray &kept) {
        return buildRollback(kept, session.conf().texts(), highest);
    });
    if (!confRollbackPlanner)
        return ended(confRollbackPlanner.error().kind == ErrorKind::ParseFailed ? BadInput
                                                                                : NotWell,
                     confRollbackPlanner.error().what);
    for (const SecretPlace &place : confRollbackPlanner->missing)
        printErrorLine(
            Message::tr("%1 is not in any file on the nodes, and passwords are not stored. "
                        "Roll back in the graphical interface, which prompts for the password",
                        {MessageList{placeText(place)}}));
    return confRollbackPlanner->missing.isEmpty()
        ? std::variant<QByteArray, int>(confRollbackPlanner->text)
        : std::variant<QByteArray, int>(int(NotAllowed));
}

// The operands of a subcommand that changes the configuration.
struct ConfCall {
    ClusterProfile profile;
    QString second; // the operand after CLUSTER
    QByteArray text; // the contents, if `second` is a file
};

// `conf show` masks the passwords, so a mask stands for the one that the nodes have now. If they
// have none, prints the reason and returns no text.
std::optional<QByteArray> withCurrentPasswords(const ConfCall &call, Session &session)
{
    const QByteArrayList current = session.conf().texts();
    const RestoredSecrets restored = restoreSecrets(call.text, current);
    for (const SecretPlace &place : restored.missing) {
        const QList<Argument> subject{call.second, MessageList{placeText(place)}};
        printErrorLine(
            current.isEmpty()
                ? Message::tr("%1: %2 is masked, and the current password could not be read from "
                              "any node. Replace *** with the real password",
                              subject)
                : Message::tr(
                    "%1: %2 is masked, but the nodes have no such password, as with a new "
                    "or renamed device. Replace *** with the real password",
                    subject));
    }
    return restored.missing.isEmpty() ? std::optional(restored.text) : std::nullopt;
}

MakePlanner activateFilePlanner(const ConfCall &call)
{
    return [call](Session &session) -> std::variant<Planner, int> {
        const std::optional<QByteArray> text = withCurrentPasswords(call, session);
        if (!text)
            return int(BadInput);
        ActivationRequest requestedActivation = baseActivationRequest(call.profile);
        requestedActivation.text = *text;
        return activationPlanner(requestedActivation)(session);
    };
}

MakePlanner confRollbackPlanner(const ConfCall &call)
{
    return [requestedActivation = baseActivationRequest(call.profile),
            name = call.second](Session &session) mutable {
        const std::variant<QByteArray, int> text = loadVersionForRollback(session, name);
        if (const int *code = std::get_if<int>(&text))
            return std::variant<Planner, int>(*code);
        requestedActivation.text = std::get<QByteArray>(text);
        return activationPlanner(requestedActivation)(session);
    };
}

MakePlanner confRescuePlanner(const ConfCall &call)
{
    return [call](Session &session) -> std::variant<Planner, int> {
        const std::optional<QByteArray> text = withCurrentPasswords(call, session);
        if (!text)
            return int(BadInput);
        const ClusterSnapshot &now = *session.store().current();
        const std::optional<Planner> planner = rescuePlannerFor(
            {.text = *text, .rootPrefixes = baseActivationRequest(call.profile).rootPrefixes}, now);
        if (!planner)
            return ended(
                NotAllowed,
                Message::tr("rescue is not available: a node has quorum, or no node is reachable"));
        return *planner;
    };
}

// A file saved as UTF-16 on Windows would be committed but reach no node: pmxcfs reads UTF-8.
QByteArray recodeToUtf8(const QByteArray &bytes)
{
    const auto wide = wideEncoding(bytes);
    if (!wide)
        return bytes;
    static const QRegularExpression declared(
        QStringLiteral(R"(^(<\?xml[^>]*?)\s+encoding=["'][^"']*["'])"));
    return QString::fromUtf8(convertedToUtf8(bytes, *wide))
        .replace(declared, QStringLiteral("\\1"))
        .toUtf8();
}

template <MakePlanner (*make)(const ConfCall &call)> int runConfAction(const CommandLine &line)
{
    ActionOptions options = actionOptionsOf(line);
    const std::variant<ClusterProfile, int> profile
        = loadProfileOrExitCode(options.cluster, "conf");
    if (const int *wrong = std::get_if<int>(&profile))
        return *wrong;
    ConfCall call{std::get<ClusterProfile>(profile), line.operands().last(), {}};
    if (!line.arguments("FILE").isEmpty()) {
        QFile file(call.second);
        if (!file.open(QIODevice::ReadOnly)) {
            printErrorLine(file.fileName() + QStringLiteral(": ") + file.errorString());
            return BadInput;
        }
        constexpr qsizetype utf16CodeUnitSize = 2;
        call.text = recodeToUtf8(file.read(utf16CodeUnitSize * largestClusterConf + 1));
    }
    options.fencePaths = make != confRescuePlanner; // needed to predict Failover after the change
    return runAction(call.profile, options, make(call), "conf");
}

int runConfShow(const CommandLine &line)
{
    return showVersion(line.argument("CLUSTER"),
                       line.arguments("VERSION").value(0, QStringLiteral("committed")));
}

int runVersionDiff(const CommandLine &line)
{
    return diffVersions(line.argument("CLUSTER"), line.argument("FROM"), line.argument("TO"),
                        line.has(jsonOption));
}

int runFileDiff(const CommandLine &line)
{
    return diffFiles(line.arguments("FILE"), line.has(jsonOption));
}

QList<Form> confForms()
{
    const QList<Option> json{jsonOption};
    return {{"CLUSTER [history]",
             QT_TRANSLATE_NOOP("Core", "List the recorded versions."),
             QList<Option>{offlineOption, jsonOption},
             runConfHistory,
             {"conf history CLUSTER", "conf CLUSTER list"}},
            {"CLUSTER show [VERSION]",
             QT_TRANSLATE_NOOP(
                 "Core",
                 "Print the committed configuration, or another version. Passwords are masked."),
             QList<Option>{}, runConfShow},
            {"CLUSTER diff FROM TO",
             QT_TRANSLATE_NOOP("Core", "Compare two versions of the configuration."),
             json,
             runVersionDiff,
             {"conf diff CLUSTER FROM TO"}},
            {"CLUSTER activate FILE",
             QT_TRANSLATE_NOOP(
                 "Core", "Validate FILE on a node, activate it, and verify it on every member."),
             withActionOptions(),
             runConfAction<activateFilePlanner>,
             {"conf activate CLUSTER FILE"}},
            {"CLUSTER rollback VERSION",
             QT_TRANSLATE_NOOP("Core",
                               "Activate an earlier version, with the next version number and the "
                               "nodes' current passwords."),
             withActionOptions(),
             runConfAction<confRollbackPlanner>,
             {"conf rollback CLUSTER VERSION"}},
            {"CLUSTER rescue FILE",
             QT_TRANSLATE_NOOP("Core", "Restore FILE when no node has quorum."),
             withActionOptions(),
             runConfAction<confRescuePlanner>,
             {"conf rescue CLUSTER FILE"}},
            // The alias gives it precedence if the first file is named like an action.
            {"diff FILE FILE",
             QT_TRANSLATE_NOOP("Core",
                               "Compare two files by line and by meaning. Passwords are masked."),
             json,
             runFileDiff,
             {"conf diff FILE FILE"}}};
}
} // namespace

Subcommand confSubcommand()
{
    return {.name = "conf",
            .summary
            = QT_TRANSLATE_NOOP("Core", "show, change and roll back the cluster configuration"),
            .manual = "binomectl-conf",
            .forms = confForms(),
            .options = withActionOptions({offlineOption}),
            .notes = QT_TRANSLATE_NOOP(
                "Core",
                "FROM and TO can be a version (12, or @5 for entry 5 in the history), committed, "
                "local, pending, one of these on a given node (node2:local), or a file."),
            .example = "conf production diff committed new.conf",
            .acceptsDash = true};
}
} // namespace Ctl
