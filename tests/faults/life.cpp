// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/life.h"

#include "core/incidents/incidentstore.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/jobs.h"
#include "core/stack/jobplans.h"

#include <QRegularExpression>

#include <algorithm>

namespace Faults
{
using namespace Core;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr int repairRounds = 40;
} // namespace

Life::Life(FaultyCluster &cluster, quint32 seed, Repairs repairs)
    : m_random(seed), m_cluster(cluster), m_repairs(repairs)
{
    m_cluster.watcherTick = [this] {
        if (m_hasStoppedAsAsked && m_hasStoppedAsAsked())
            m_judge.intended = {QString()};
        m_judge.measureOutages(m_cluster.unreachableGuests(), m_cluster.clock().now());
        const QList<Watch::Alert> alerts = m_watcher.tick();
        for (const Watch::Alert &alert : alerts) {
            tell(u"  alert: "_s + alert.title + u" | "_s + alert.message.simplified());
            if (warnsOfLoss(alert.title + alert.message))
                m_toldOfLoss += alert.title + alert.message;
        }
        for (const QString &complaint : m_judge.check(m_cluster.troubles(), m_cluster.now(), alerts)
                 + m_screen.check(m_watcher.monitor(), guestTruth(), m_cluster.clock().now(),
                                  alerts))
            complain(complaint);
    };
    m_cluster.pass(30s);
}

// Nobody misses a guest that the user has stopped.
GuestTruth Life::guestTruth() const
{
    GuestTruth truth = m_cluster.guestTruth();
    std::erase_if(truth.missed, [this](int guest) {
        return m_judge.intended.contains(u"guest %1"_s.arg(guest));
    });
    return truth;
}

void Life::tell(const QString &line)
{
    m_story << u"%1 s: %2"_s.arg(m_cluster.now() / 1s).arg(line);
}

void Life::complain(const QString &line)
{
    if (m_complaints.contains(line))
        return;
    m_complaints << line;
    QStringList problems;
    for (const Problem &problem : m_watcher.monitor().view().health.problems) {
        if (!problem.isAdvice())
            problems << problem.id();
    }
    for (const IncidentRecord &record : m_watcher.monitor().incidents().records()) {
        if (!record.until.isValid())
            tell(u"  open%1: %2"_s.arg(record.planned ? u", planned"_s : QString(),
                                       logText(record.title)));
    }
    tell(u"WRONG: %1 (problems: %2)"_s.arg(line, problems.join(u' ')));
}

void Life::type(const QString &events)
{
    if (m_cluster.play(events).isEmpty())
        tell(events);
}

void Life::live(int events)
{
    while (m_events < events && m_complaints.isEmpty()) {
        const int node = m_random.bounded(1, 3);
        const QList<Routine> routines = m_cluster.routines(node, m_random.bounded(100, 103));
        const int kind = m_random.bounded(4);
        if (kind == 0)
            causeFault();
        else
            runRoutine(routines.at(m_random.bounded(int(routines.size()))), kind == 1);
        repair();
        // A fault during an action can also make the action fail, which is a second cause.
        for (const QString &complaint : m_judge.checkMessages(kind == 0)
                 + m_judge.checkOutages(m_watcher.monitor().incidents().records()))
            complain(complaint);
    }
    for (const int guest : m_cluster.guestsThatRanTwice())
        complain(u"guest %1 ran twice"_s.arg(guest));
    for (const QString &volume : m_cluster.volumesWithLostWrites())
        complain(u"a write to %1 is lost"_s.arg(volume));
}

QString Life::pickFault()
{
    QStringList faults = m_cluster.faults().inLives;
    // After most other faults, the cluster recovers without a job.
    if (m_repairs == Repairs::Offered && m_random.bounded(3) > 0)
        faults = faults.filter(u"disk-fail"_s) << u"power-cut NODE"_s;
    ++m_events;
    m_judge.expectsSilence = false;
    QString fault = faults.at(m_random.bounded(int(faults.size())));
    fault.replace(u"NODE"_s, nodeName(m_random.bounded(1, 3)).text());
    return fault.replace(u"GUEST"_s, QString::number(m_random.bounded(100, 103)));
}

void Life::causeFault()
{
    type(pickFault());
    m_cluster.pass(m_cluster.faults().lasts);
}

void Life::runRoutine(const Routine &routine, bool withFault)
{
    // The even moments are during a verb, and the odd ones between two.
    const int faultAt = withFault ? m_random.bounded(2 * int(routine.verbs.size()) - 1) : -1;
    m_judge.intended = routine.intended;
    for (int i = 0; i < routine.verbs.size(); ++i) {
        const Verb &verb = routine.verbs.at(i);
        const auto hasTakenEffect = m_cluster.effectTest();
        const bool isDone = runVerb(verb, faultAt == 2 * i);
        // After a failed action, only an earlier result or a guest that it stopped is still
        // intended.
        const bool stopsGuest
            = verb.kind == VerbKind::ShutdownGuest || verb.kind == VerbKind::StopGuest;
        if (!isDone && i == 0 && verb.kind != VerbKind::DisableService
            && !(stopsGuest && hasTakenEffect(verb)))
            m_judge.intended.clear();
        if (!isDone && verb.kind == VerbKind::StopBoth)
            m_hasStoppedAsAsked = std::bind_front(hasTakenEffect, verb);
        if (faultAt == 2 * i + 1)
            return causeFault();
        if (faultAt == 2 * i || !isDone)
            return m_cluster.pass(m_cluster.faults().lasts);
        m_cluster.pass(m_random.bounded(2) == 0 ? 20s : m_cluster.faults().lasts);
    }
}

bool Life::runVerb(const Verb &verb, bool withFault)
{
    ++m_events;
    const ActionPlan plan = m_cluster.plan(verb);
    m_toldOfLoss += lossWarningsOf(plan);
    tell(logText(plan.title));
    if (plan.blocked()) {
        complain(u"refused: "_s + logText(plan.findings.first().text));
        return false;
    }
    Fault fault;
    if (withFault) {
        fault = {.step = m_random.bounded(int(plan.steps.size())),
                 .events = pickFault(),
                 .midway = m_random.bounded(2) == 0};
        if (m_random.bounded(5) == 0)
            fault = {.step = fault.step, .kind = FaultKind::KilledConsole, .midway = true};
        tell(u"  with “%1” at “%2”"_s.arg(fault.events.isEmpty() ? u"killed console"_s
                                                                 : fault.events,
                                          logText(plan.steps[size_t(fault.step)].info.title)));
    }
    const auto hasTakenEffect = m_cluster.effectTest();
    const ActionResult result = FaultyConsole(m_cluster, fault).runJob(plan);
    const bool isDone = result.outcome.kind == OutcomeKind::Done;
    tell((isDone ? u"  done "_s : u"  not done: "_s) + result.text());
    if (isDone && !hasTakenEffect(verb))
        complain(u"Done, but it has not taken effect"_s);
    if (!isDone && !withFault)
        complain(u"a routine action failed"_s);
    // The plan has paused the replication, and names the job that saves the writes and resumes it.
    const Verb restore{VerbKind::RestoreNode, verb.node};
    if (isDone && !withFault && verb.kind == VerbKind::PowerOn
        && firstWith(plan.findings, &Finding::id, u"replicate.paused"_s))
        return runVerb(restore, false);
    return isDone;
}

bool Life::isWhole()
{
    const Health &health = m_watcher.monitor().view().health;
    return m_cluster.troubles().isEmpty() && m_judge.openAlerts().isEmpty()
        && std::ranges::all_of(health.problems, [](const Problem &problem) {
               return problem.isAdvice() || problem.acceptance;
           });
}

void Life::checkRollbacks()
{
    for (const int guest : m_cluster.takeRolledBackGuests()) {
        if (!m_toldOfLoss.contains(QRegularExpression(u"\\b%1\\b"_s.arg(guest))))
            complain(u"guest %1 lost writes, and no plan or alert said so"_s.arg(guest));
    }
    m_toldOfLoss.clear();
}

void Life::closeJobs()
{
    for (const Job &job : jobsOf(*m_watcher.monitor().view().snapshot)) {
        const auto planner
            = job.intent.kind == JobKind::Drill ? planJobResumption : planJobAbandonment;
        if (const ActionPlan plan = m_cluster.completed(planner(job.id(), *m_cluster.snapshot()));
            !plan.blocked())
            tell(logText(plan.title) + FaultyConsole(m_cluster).runJob(plan).text());
    }
}

bool Life::runOfferedJob()
{
    // No job can repair a cable or a power supply.
    for (const std::string &link : std::set(m_cluster.world().cut))
        type(u"heal "_s + QString::fromStdString(link));
    for (const int id : {1, 2}) {
        if (!m_cluster.world().node(id).mains)
            type(u"boot %1; power-off %1"_s.arg(nodeName(id).text()));
    }
    const Problems problems = m_watcher.monitor().view().health.problems;
    for (const Problem &problem : problems) {
        if (problem.remedy != VerbKind::RestoreNode && problem.remedy != VerbKind::ReplaceDisk)
            continue;
        const Verb verb{problem.remedy == VerbKind::RestoreNode ? VerbKind::RestoreNode
                                                                : VerbKind::ReplaceDisk,
                        problem.node};
        const ActionPlan plan = m_cluster.plan(verb);
        if (plan.blocked() || firstWith(plan.findings, &Finding::id, u"restore.power"_s))
            continue;
        ++m_offeredJobs;
        m_toldOfLoss += lossWarningsOf(plan);
        const auto hasTakenEffect = m_cluster.effectTest();
        const ActionResult result = FaultyConsole(m_cluster).runJob(plan);
        tell(logText(plan.title) + u": "_s + result.text());
        if (result.outcome.kind != OutcomeKind::Done)
            complain(u"an offered job failed"_s);
        else if (!hasTakenEffect(verb))
            complain(u"Done, but it has not taken effect"_s);
        return true;
    }
    return false;
}

// After a fault, an administrator types what is missing. A routine leaves nothing to repair.
void Life::repair()
{
    m_events += m_judge.expectsSilence ? 0 : 1;
    for (int round = 0; round < repairRounds && m_complaints.isEmpty() && !isWhole(); ++round) {
        m_cluster.pass(20s);
        if (m_judge.expectsSilence)
            continue;
        m_cluster.forgetFaults();
        if (m_repairs == Repairs::Offered && runOfferedJob())
            continue;
        for (const QString &events : m_cluster.repairs())
            type(events);
        if (m_cluster.troubles().filter(QRegularExpression(u"^(node|copy)"_s)).isEmpty())
            closeJobs();
    }
    if (m_complaints.isEmpty() && !isWhole())
        complain(u"not whole after the repair: "_s + m_cluster.troubles().join(u", "_s)
                 + m_judge.openAlerts().value(0).title);
    m_cluster.forgetFaults();
    checkRollbacks();
    m_hasStoppedAsAsked = {};
    m_judge.intended.clear();
    m_judge.expectsSilence = true;
    m_cluster.pass(45s); // a guest that is still booting would ignore a shutdown
}
} // namespace Faults
