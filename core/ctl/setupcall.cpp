// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/setupcall.h"

#include "core/base/terminal.h"
#include "core/ctl/console.h"
#include "core/ctl/onecluster.h"
#include "core/ctl/output/setupreport.h"
#include "core/ctl/waitnotice.h"
#include "core/setup/commonsettings.h"
#include "core/setup/repair/volumesurvey.h"

#include <QCoreApplication>

#include <algorithm>

namespace Ctl
{
using namespace Core;

BmcPasswords toBmcPasswords(const QMap<NodeName, QString> &lines)
{
    BmcPasswords passwords;
    for (auto line = lines.cbegin(); line != lines.cend(); ++line)
        passwords.insert(line.key(), Password(line->toUtf8()));
    return passwords;
}

int wrongNewDiskUsage()
{
    return wrongUsage(Message::tr("--new-disk requires the stage replace-disk and NODE:DEVICE"),
                      "setup");
}

bool isDoneOrSkipped(const StageStatus &status)
{
    return status.report.state == StageState::Done || status.report.state == StageState::Skipped;
}

std::optional<int> SetupCall::useNewDisk(const std::optional<QString> &argument)
{
    if (!argument)
        return std::nullopt;
    const QString device = argument->section(u':', 1);
    const NodeName name(argument->section(u':', 0, 0));
    if (device.isEmpty() || !spec.nodeNames().contains(name))
        return wrongNewDiskUsage();
    for (ProfileMachine &machine : profile.machines)
        setSetupValue(machine.unknown, QString::fromLatin1(newDiskSetting().key),
                      machine.name == name ? device : QString());
    const Expected<SetupSpec> withDisk = setupSpecOf(profile);
    if (!withDisk) {
        Message invalid = newDiskSetting().invalid;
        invalid.args = {device};
        return ended(BadInput, invalid);
    }
    spec = *withDisk;
    return std::nullopt;
}

tl::expected<CheckedSetup, int> SetupCall::checkSetupStages() const
{
    WaitNotice wait;
    if (!options.json)
        wait.begin(Message::tr("Check the machines"));
    OneCluster cluster(withoutBmcs(profile), readOnlyWaitLimit, false, hostKeys);
    cluster.session().connectWatcher();
    SetupChecks checks(profile, cluster.session().actions());
    QObject::connect(&cluster, &OneCluster::ready, &checks, &SetupChecks::check);
    QObject::connect(&checks, &SetupChecks::finished, &checks, [] { QCoreApplication::exit(); });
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
    return CheckedSetup{stages, checks.state().value_or(SetupState{spec})};
}

int SetupCall::report(const QList<StageStatus> &stages) const
{
    if (options.json)
        writeToTerminal(stdout, setupDocument(profile.name, stages));
    else
        printToStdout(setupText(stages));
    if (stages.first().report.state == StageState::Unknown)
        return CannotReach;
    return std::ranges::all_of(stages, isDoneOrSkipped) ? Done : NotWell;
}

int SetupCall::runStage(const Stage &planned, StageDirection direction) const
{
    const bool usesPdu = QLatin1StringView(planned.id) == u"second-fencing";
    return runPlan(planned,
                   stagePlanner(planned, direction, spec, usesPdu ? pduPasswords : bmcPasswords));
}

int SetupCall::runPlan(const Stage &planned, const Planner &planner) const
{
    const bool isDrillStage = QLatin1StringView(planned.id) == u"drill";
    ActionOptions stageOptions = options;
    stageOptions.surveys = !options.json;
    // The drill's prediction needs the results of the fence path tests.
    stageOptions.fencePaths = isDrillStage;
    stageOptions.watcher = planned.readsWatcher;
    // The drill may have to power its node on. The other stages reach the BMCs from the nodes.
    return runAction(
        isDrillStage ? profile : withoutBmcs(profile), stageOptions,
        [&planner](Session &) { return planner; }, "setup");
}
} // namespace Ctl
