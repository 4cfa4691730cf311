// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/problemlinks.h"

#include "core/action/node/restoreplan.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/jobproblems.h"
#include "core/model/health/jobs.h"
#include "core/setup/platform.h"
#include "core/setup/setupjob.h"
#include "core/stack/jobplans.h"
#include "gui/actions/actionrecord.h"
#include "gui/configuration/conffindings.h"
#include "gui/configuration/confpanel.h"
#include "gui/failover/failoverpage.h"
#include "gui/problems/problemspage.h"
#include "gui/problems/problemwords.h"
#include "gui/setup/setuppage.h"
#include "gui/window/healthbanner.h"
#include "gui/window/mainwindow.h"

namespace Gui
{
namespace
{
void openJobRemedy(MainWindow &window, const Core::Problem &problem)
{
    const QString cluster = window.currentCluster();
    const ClusterSource *facts = window.actionCenter().facts(cluster);
    const bool resumes = problem.remedy == Core::Remedy::ResumeJob;
    if (!facts || (!resumes && problem.remedy != Core::Remedy::AbandonJob))
        return;
    const Core::Jobs jobs = Core::jobsOf(*facts->snapshot());
    const QString id = Core::stoppedJobIdOf(problem);
    const Core::Job *job = Core::firstWith(jobs, &Core::Job::id, id);
    // A stage may need settings and passwords, which its page asks for.
    if (resumes && job
        && (job->intent.kind == Core::JobKind::Setup
            || job->intent.kind == Core::JobKind::DiskReplacement)) {
        window.showPanel(QStringLiteral("setup"));
        window.page().setup().showStage(job->intent.subject);
        return;
    }
    window.actionCenter().presentPlan(
        cluster, std::bind_front(resumes ? Core::planJobResumption : Core::planJobAbandonment, id));
}

// A stage that needs settings or passwords first shows its form instead of a plan.
void openStageFix(MainWindow &window, const QString &id)
{
    const OpenCluster *cluster = window.clusters().current();
    const Core::SetupChecks *checks = cluster ? cluster->setup() : nullptr;
    if (!checks)
        return;
    window.page().setup().showStage(id);
    for (const Core::StageStatus &status : checks->stages() + checks->repairs()) {
        if (id == QLatin1StringView(status.stage->id) && checks->spec()
            && status.report.state == Core::StageState::Ready && !status.report.needsPasswords)
            window.actionCenter().presentPlan(cluster->name,
                                              Core::jobPlanner(*status.stage, *checks->spec()));
    }
}

// A restoration that needs a new disk or a host key continues where those are entered.
bool openRestorationStage(MainWindow &window, const Core::ActionPlan &plan)
{
    const QString stage = Core::stageBeforeRestoration(plan);
    const OpenCluster *cluster = window.clusters().current();
    const Core::SetupChecks *checks = cluster ? cluster->setup() : nullptr;
    if (stage.isEmpty() || !checks || !checks->state() || window.clusters().isTraining()
        || !Core::stageNamed(stage, Core::platformOf(*checks->state())))
        return false;
    window.showPanel(QStringLiteral("setup"));
    window.page().setup().showStage(stage);
    return true;
}
} // namespace

void linkProblemsPage(MainWindow &window)
{
    const auto reveal = [&window](const Core::Problem &problem) {
        ConfPanel *configuration = window.configuration();
        if (const QString stage = setupStageOf(problem); !stage.isEmpty()) {
            openStageFix(window, stage);
        } else if (problem.id().startsWith(u"configuration.warning:C05")) {
            emit window.page().failover().recipeRequested(ConfRecipeId::SecondMethod, 0);
        } else if (configuration && problem.kind == Core::ProblemKind::ConfigurationWarning) {
            configuration->showPage(0);
            configuration->findings().reveal(problem.title);
            if (!problem.nextStep.isEmpty())
                configuration->findings().fixWhenReady(problem.title);
        }
    };
    window.actionCenter().setRedirect(std::bind_front(openRestorationStage, std::ref(window)));
    ProblemsPage &problems = window.page().problems();
    problems.setRunningPlanLookup([&window] {
        const ActionRecord *action = window.actionCenter().runningActionOn(window.currentCluster());
        return action ? &action->plan() : nullptr;
    });
    QObject::connect(&problems, &ProblemsPage::revealRequested, &window, reveal);
    const auto openJob
        = [&window](const Core::Problem &problem) { openJobRemedy(window, problem); };
    QObject::connect(&problems, &ProblemsPage::remedyRequested, &window, openJob);
    QObject::connect(&window.page().banner(), &HealthBanner::problemFixRequested, &window, openJob);
}
} // namespace Gui
