// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/followjob.h"

#include "core/ctl/commands/nodeconfiguration.h"
#include "core/ctl/commands/validateprofile.h"
#include "core/ctl/console.h"
#include "core/ctl/onecluster.h"
#include "core/ctl/setupcall.h"

#include <QCoreApplication>

namespace Ctl
{
using namespace Core;

namespace
{
SnapshotPtr pollForJob(const ClusterProfile &profile)
{
    OneCluster cluster(withoutBmcs(profile), readOnlyWaitLimit, false);
    cluster.omitConnectionErrors(); // the plan reports them
    QObject::connect(&cluster, &OneCluster::ready, &cluster, [] { QCoreApplication::exit(); });
    return QCoreApplication::exec() == Done ? cluster.session().store().current() : nullptr;
}

// A profile that setup cannot use is an error only once the job needs a stage.
tl::expected<SetupState, int> surveyForJob(SetupCall &call, const std::optional<QString> &newDisk)
{
    const Expected<SetupSpec> spec = setupSpecOf(call.profile);
    if (!spec)
        return tl::unexpected(
            ended(BadInput, withProfileLocation(spec.error(), call.options.cluster).what));
    call.spec = *spec;
    if (const std::optional<int> wrong = call.useNewDisk(newDisk))
        return tl::unexpected(*wrong);
    return call.checkSetupStages().map([](const CheckedSetup &checked) { return checked.state; });
}

tl::expected<NextPlan, int> readNextPlan(JobCourse &course, SetupCall &call,
                                         const std::optional<QString> &newDisk)
{
    const SnapshotPtr snapshot = pollForJob(call.profile);
    if (!snapshot)
        return tl::unexpected(Interrupted);
    if (course.stageToSurvey(*snapshot).isEmpty())
        return course.next({*snapshot});
    return surveyForJob(call, newDisk).map([&](const SetupState &state) {
        return course.next({*snapshot, &state, call.bmcPasswords});
    });
}

OutcomeKind outcomeOfExitCode(int code)
{
    if (code == Done)
        return OutcomeKind::Done;
    if (code == NotWell)
        return OutcomeKind::Failed;
    return code == NotAllowed ? OutcomeKind::Refused : OutcomeKind::Cancelled;
}
} // namespace

int followJob(JobCourse course, const ClusterProfile &profile, const CommandLine &line,
              const std::optional<QString> &newDisk, const char *commandName)
{
    SetupCall call{.profile = profile,
                   .options = actionOptionsOf(line),
                   .bmcPasswords = toBmcPasswords(givenBmcPasswords())};
    const ActionOptions &options = call.options;
    bool mentionsRecord = !options.json;
    for (int code = NotWell;;) {
        const tl::expected<NextPlan, int> next = readNextPlan(course, call, newDisk);
        if (!next)
            return next.error();
        if (next->stage && (!next->planner || next->report.state == StageState::Unknown))
            return call.report({{next->stage, next->report}});
        if (!next->planner)
            return next->isComplete ? int(Done) : code;
        if (next->stage && QLatin1StringView(next->stage->id) == u"replace-node"
            && std::exchange(mentionsRecord, false))
            mentionRecordedConfiguration(options.cluster, profile.name, course.node());
        const auto makePlanner = [&next](Session &) { return next->planner; };
        code = next->stage ? call.runPlan(*next->stage, next->planner)
                           : runAction(profile, options, makePlanner, commandName);
        course.noteEnd(outcomeOfExitCode(code));
        if (options.plan || options.json || !course.mayContinue())
            return code;
    }
}
} // namespace Ctl
