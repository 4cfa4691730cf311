// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/setup.h"

#include "core/base/terminal.h"
#include "core/config/profilefile.h"
#include "core/ctl/actioncall.h"
#include "core/ctl/addcluster.h"
#include "core/ctl/commandtable.h"
#include "core/ctl/setupreport.h"
#include "core/setup/repair/replacediskstage.h"
#include "core/setup/repair/volumesurvey.h"
#include "core/setup/runbook.h"

#include <QCoreApplication>
#include <QFile>

#include <algorithm>

namespace Ctl
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
constexpr qint64 passwordFileLimit = 1024;

// One line for both nodes, or one line for each, in the order of the profile.
Expected<BmcPasswords> readPasswords(const std::optional<QString> &given, const SetupSpec &spec)
{
    if (!given)
        return BmcPasswords();
    const QString &path = *given;
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly | QIODevice::Text))
        return failure(ErrorKind::Storage, Message::tr("%1: %2", {path, file.errorString()}));
    const QByteArray content = file.read(passwordFileLimit + 1);
    QByteArrayList lines = content.split('\n');
    lines.removeAll(QByteArray());
    if (content.size() > passwordFileLimit || lines.isEmpty() || lines.size() > 2)
        return failure(ErrorKind::ParseFailed,
                       Message::tr("%1 must contain one or two passwords, one per line", {path}));
    return BmcPasswords{{spec.nodes[0].name, Password(lines.first())},
                        {spec.nodes[1].name, Password(lines.last())}};
}

bool isSettled(const StageStatus &status)
{
    return status.report.state == StageState::Done || status.report.state == StageState::Skipped;
}

struct SetupCall {
    ClusterProfile profile;
    SetupSpec spec;
    QString stage; // empty: all of them
    ActionOptions options;
    QStringList hostKeys;
    BmcPasswords bmcPasswords;
    BmcPasswords pduPasswords;

    // At least one stage, or the exit code.
    tl::expected<QList<StageStatus>, int> checkedStages() const
    {
        OneCluster cluster(withoutBmcs(profile), toObserve, false, hostKeys);
        cluster.session().connectWatcher();
        SetupChecks checks(profile, cluster.session().actions());
        QObject::connect(&cluster, &OneCluster::ready, &checks, &SetupChecks::check);
        QObject::connect(&checks, &SetupChecks::finished, &checks,
                         [] { QCoreApplication::exit(); });
        QList<StageStatus> stages
            = QCoreApplication::exec() == Done ? checks.stages() : QList<StageStatus>();
        if (stages.isEmpty())
            return tl::unexpected(Interrupted);
        if (!stage.isEmpty())
            stages << checks.repairs();
        stages.removeIf([this](const StageStatus &status) {
            return !stage.isEmpty() && stage != QLatin1StringView(status.stage->id);
        });
        if (stages.isEmpty())
            return tl::unexpected(
                ended(BadInput, Message::tr("This system has no stage named %1.", {stage})));
        return stages;
    }

    int report(const QList<StageStatus> &stages) const
    {
        if (options.json)
            writeTo(stdout, setupDocument(profile.name, stages));
        else
            say(setupText(stages));
        if (stages.first().report.state == StageState::Unknown)
            return CannotReach;
        return std::ranges::all_of(stages, isSettled) ? Done : NotWell;
    }

    int runPlan(const Stage &planned, StageDirection direction) const
    {
        const bool usesPdu = QLatin1StringView(planned.id) == u"second-fencing";
        const Planner planner
            = stagePlanner(planned, direction, spec, usesPdu ? pduPasswords : bmcPasswords);
        ActionOptions wanted = options;
        wanted.fencePaths = QLatin1StringView(planned.id) == u"drill"; // its prediction needs them
        wanted.watcher = planned.readsWatcher;
        return runAction(
            withoutBmcs(profile), wanted, [&planner](Session &) { return planner; }, "setup");
    }

    // A plan that leaves its stage as it was is not run again: it might be a fence test.
    int apply() const
    {
        std::optional<Message> previous;
        for (;;) {
            const auto checked = checkedStages();
            if (!checked)
                return checked.error();
            const QList<StageStatus> &stages = *checked;
            const auto next = std::ranges::find_if_not(stages, isSettled);
            if (next == stages.end() || next->report.state == StageState::Unknown
                || next->report.summary == previous)
                return report(stages);
            previous = next->report.summary;
            const int code = runPlan(*next->stage, StageDirection::Apply);
            if (code != Done || options.plan || options.json)
                return code;
        }
    }

    int run(const QString &action)
    {
        if (action == u"runbook" || action == u"export") {
            say(action == u"runbook" ? setupRunbook({spec})
                                     : QString::fromUtf8(toJson(exportedSetup(profile))));
            return Done;
        }
        if (action == u"check" || action == u"undo") {
            const auto checked = checkedStages();
            if (!checked)
                return checked.error();
            return action == u"check" ? report(*checked)
                                      : runPlan(*checked->first().stage, StageDirection::Undo);
        }
        options.plan = options.plan || action == u"plan";
        return apply();
    }
};

std::optional<int> takeStage(const QStringList &arguments, SetupCall &call)
{
    const QStringList actions{u"check"_s, u"plan"_s,    u"apply"_s,
                              u"undo"_s,  u"runbook"_s, u"export"_s};
    if (arguments.size() > 3 || !actions.contains(arguments.value(1)))
        return wrongUsage(Message::tr("expected a CLUSTER and one of: %1", {actions.join(u", ")}),
                          "setup");
    QStringList ids;
    for (const Platform &platform : allPlatforms()) {
        for (const Stage &stage : platform.stages)
            ids << QString::fromLatin1(stage.id);
    }
    ids.removeDuplicates();
    call.stage = arguments.value(2);
    if (ids.contains(call.stage) || (arguments.size() == 2 && arguments[1] != u"undo"))
        return std::nullopt;
    return wrongUsage(Message::tr("STAGE is one of: %1", {ids.join(u", ")}), "setup");
}

// It applies to this run only, and is never saved.
std::optional<int> takeNewDisk(const std::optional<QString> &given, SetupCall &call)
{
    if (!given)
        return std::nullopt;
    const QString device = given->section(u':', 1);
    const NodeName name(given->section(u':', 0, 0));
    if (call.stage != QLatin1StringView(replaceDiskStage().id) || device.isEmpty()
        || !call.spec.nodeNames().contains(name))
        return wrongUsage(Message::tr("--new-disk requires the stage replace-disk and NODE:DEVICE"),
                          "setup");
    for (ProfileMachine &machine : call.profile.machines)
        setSetupValue(machine.unknown, QString::fromLatin1(newDiskSetting().key),
                      machine.name == name ? device : QString());
    const Expected<SetupSpec> spec = setupSpecOf(call.profile);
    if (!spec) {
        Message invalid = newDiskSetting().invalid;
        invalid.args = {device};
        return ended(BadInput, invalid);
    }
    call.spec = *spec;
    return std::nullopt;
}

// The new quorum server is saved only by a command that applies it.
std::optional<int> loadSetup(const QStringList &arguments, const std::optional<QString> &server,
                             SetupCall &call)
{
    const std::variant<ClusterProfile, int> loaded = profileOf(arguments[0], "setup");
    if (const int *wrong = std::get_if<int>(&loaded))
        return *wrong;
    call.profile = std::get<ClusterProfile>(loaded);
    if (server)
        setQuorumServer(call.profile, *server);
    const Expected<SetupSpec> spec = profileFromJson(toJson(call.profile)).and_then(setupSpecOf);
    if (!spec)
        return ended(BadInput, spec.error().what);
    call.spec = *spec;
    if (!server || arguments[1] != u"apply" || call.options.plan)
        return std::nullopt;
    const Expected<void> saved = saveProfile(call.profile, profileFileOf(arguments[0]));
    return saved ? std::nullopt : std::optional(ended(NotWell, saved.error().what));
}
} // namespace

int runSetup(const QStringList &arguments)
{
    SetupCall call;
    QStringList rest = arguments;
    std::optional<QString> bmcFile;
    std::optional<QString> pduFile;
    std::optional<QString> server;
    std::optional<QString> newDisk;
    if (!takeText(rest, u"--bmc-password-file"_s, bmcFile)
        || !takeText(rest, u"--pdu-password-file"_s, pduFile)
        || !takeText(rest, u"--new-disk"_s, newDisk)
        || !takeText(rest, u"--quorum-server"_s, server))
        return wrongUsage(Message::tr("%1 requires a value", {rest.last()}), "setup");
    std::optional<int> wrong = takeHostKeys(rest, call.hostKeys, "setup");
    if (!wrong)
        wrong = takeActionOptions(rest, call.options, "setup");
    if (!wrong)
        wrong = takeStage(rest, call);
    if (!wrong)
        wrong = loadSetup(rest, server, call);
    if (!wrong)
        wrong = takeNewDisk(newDisk, call);
    if (wrong)
        return *wrong;
    const Expected<BmcPasswords> bmcPasswords = readPasswords(bmcFile, call.spec);
    const Expected<BmcPasswords> pduPasswords = readPasswords(pduFile, call.spec);
    if (!bmcPasswords || !pduPasswords)
        return ended(BadInput, (bmcPasswords ? pduPasswords : bmcPasswords).error().what);
    call.bmcPasswords = *bmcPasswords;
    call.pduPasswords = *pduPasswords;
    return call.run(rest[1]);
}
} // namespace Ctl
