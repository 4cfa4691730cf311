// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/pairoperator.h"

#include "core/ctl/output/remedyword.h"
#include "core/model/health/healthassessment.h"
#include "core/plan/problemfix.h"
#include "core/stack/jobplans.h"

namespace Faults
{
using namespace Core;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// The guests whose loss the plan names, and has the user confirm by typing.
QList<int> guestsLostBy(const ActionPlan &plan, const PairSite &site)
{
    QList<int> guests;
    for (const Finding &finding : plan.findings) {
        static const QStringList ids{u"copy.loss"_s, u"drop.loss"_s, u"takeover.loss"_s};
        if (ids.contains(finding.id))
            guests << site.guestsNamedIn(logText(finding.text));
    }
    return plan.confirmation.kind == ConfirmationKind::TypeName ? guests : QList<int>();
}

Problems inOrderOfAttention(Problems problems)
{
    problems.removeIf([](const Problem &problem) { return problem.isAdvice(); });
    if (const std::optional<Problem> urgent = urgentProblem(problems))
        problems.move(problems.indexOf(*urgent), 0);
    return problems;
}
} // namespace

ClusterView viewOfFirstSnapshot(const SnapshotPtr &snapshot, const QDateTime &now)
{
    const HealthAssessment assessment(*snapshot);
    const AgeOf age = [](const EvidenceRef &) { return std::optional(0ms); };
    return {snapshot, assessment.health(*snapshot, {.age = age, .now = now}), assessment.guests(),
            assessment.replication(), assessment.apart()};
}

ClusterView PairOperator::openConsole()
{
    FaultyCluster &cluster = m_site.cluster();
    if (std::exchange(m_hasActed, false))
        cluster.reopenConsole();
    return viewOfFirstSnapshot(cluster.snapshot(), cluster.clock().now());
}

void PairOperator::type(const QString &events)
{
    m_failed.clear();
    m_hasActed = true;
    const QString refusal = m_site.cluster().play(events);
    m_judge.tell(refusal.isEmpty() ? events : events + u" (%1)"_s.arg(refusal));
}

bool PairOperator::run(const ActionPlan &plan, Losses losses, const Fault &fault)
{
    FaultyCluster &cluster = m_site.cluster();
    const QString title = logText(plan.title);
    const QList<int> lost = guestsLostBy(plan, m_site);
    for (const Finding &finding : plan.findings) {
        if (finding.severity == Severity::Blocker)
            m_obstacles << title + u": "_s + logText(finding.text);
    }
    if (plan.blocked() || (!lost.isEmpty() && losses == Losses::Declined))
        return false;
    m_judge.operatorActs();
    m_judge.tell(u"runs “%1”"_s.arg(title));
    m_judge.confirmLoss(lost);
    m_hasActed = true;
    const auto hasTakenEffect = cluster.effectTest();
    FaultyConsole console(cluster, fault);
    console.beforeFault = [this] { m_judge.faultStrikes(); };
    const ActionResult result = console.runJob(plan);
    const bool isDone = result.outcome.kind == OutcomeKind::Done;
    m_judge.tell((isDone ? u"  done "_s : u"  not done: "_s) + result.text());
    if (!isDone && !result.text().isEmpty()) // a console that was killed has said nothing
        m_failed.insert(title, result.text());
    else if (isDone && plan.verb)
        m_failed.clear();
    if (isDone && plan.verb && !hasTakenEffect(*plan.verb))
        m_judge.complain(u"done"_s, u"“%1” is Done, but has not taken effect"_s.arg(title));
    return true;
}

// A refusal or an error can tell him what to do first. He repeats a failed plan only after a
// change.
bool PairOperator::tryPlan(const ActionPlan &plan, const Problem &problem, Losses losses)
{
    for (const Finding &finding : plan.findings) {
        const QString text = logText(finding.text);
        if ((finding.severity == Severity::Blocker || finding.id == u"restore.power")
            && follow(text, {.node = problem.node, .resource = problem.resource}, losses))
            return true;
    }
    if (m_failed.contains(logText(plan.title)))
        return follow(m_failed.value(logText(plan.title)), {.node = problem.node}, losses);
    return run(plan, losses);
}

bool PairOperator::follow(const QString &sentence, const Problem &problem, Losses losses)
{
    for (const ManualStep &step : m_site.stepsAskedBy(sentence, problem)) {
        if (!step.plan) {
            m_judge.operatorActs();
            m_judge.tell(u"reads “%1”"_s.arg(sentence));
            type(step.events);
            return true;
        }
        if (step.isDemanded && run(*step.plan, Losses::Confirmed))
            return true;
        const bool answersRefusal = problem.title.isEmpty();
        if (answersRefusal ? run(*step.plan, losses) : tryPlan(*step.plan, problem, losses))
            return true;
    }
    return false;
}

QList<ActionPlan> PairOperator::plansOfRemedy(const Problem &problem)
{
    FaultyCluster &cluster = m_site.cluster();
    if (problem.remedy == Remedy::ResumeJob || problem.remedy == Remedy::AbandonJob) {
        const SnapshotPtr now = cluster.snapshot();
        return {cluster.completed(planJobResumption(problem.subject, *now)),
                cluster.completed(planJobAbandonment(problem.subject, *now))};
    }
    const std::optional<Verb> fix = fixOf(problem, *cluster.snapshot());
    return fix ? QList{cluster.plan(*fix)} : QList<ActionPlan>();
}

bool PairOperator::takeNextStep(Losses losses)
{
    if (const QString events = m_site.nextStepOfManual(); !events.isEmpty()) {
        type(events);
        return true;
    }
    m_obstacles.clear();
    for (const Problem &problem : inOrderOfAttention(openConsole().health.problems)) {
        const QString sentence = logText(problem.nextStep);
        m_obstacles << u"%1 [%2]: %3"_s.arg(problem.id(), Ctl::remedyWord(problem.remedy),
                                            sentence);
        if (follow(sentence, problem, losses))
            return true;
        for (const ActionPlan &plan : plansOfRemedy(problem)) {
            if (tryPlan(plan, problem, losses))
                return true;
        }
    }
    return false;
}
} // namespace Faults
