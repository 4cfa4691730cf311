// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/problemlinks.h"

#include "core/model/health/jobproblems.h"
#include "core/setup/setupjob.h"
#include "core/stack/jobplans.h"
#include "gui/actions/actionrecord.h"
#include "gui/configuration/conffindings.h"
#include "gui/configuration/confpanel.h"
#include "gui/failover/failoverpage.h"
#include "gui/problems/problemspage.h"
#include "gui/problems/problemwords.h"
#include "gui/setup/jobfollower.h"
#include "gui/setup/setuppage.h"
#include "gui/window/healthbanner.h"
#include "gui/window/mainwindow.h"

namespace Gui
{
namespace
{
void openJobRemedy(MainWindow &window, const Core::Problem &problem)
{
    const QString id = Core::stoppedJobIdOf(problem);
    if (problem.remedy == Core::Remedy::ResumeJob)
        window.page().jobs().resume(id);
    else if (problem.remedy == Core::Remedy::AbandonJob)
        window.actionCenter().presentPlan(window.currentCluster(),
                                          std::bind_front(Core::planJobAbandonment, id));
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
            configuration->showPage(ConfPage::Text);
            configuration->findings().reveal(problem.title);
            if (!problem.nextStep.isEmpty())
                configuration->findings().fixWhenReady(problem.title);
        }
    };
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
