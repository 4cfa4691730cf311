// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/life.h"

#include "core/model/health/jobs.h"
#include "core/stack/jobplans.h"
#include "tests/faults/verbcases.h"

#include <QRegularExpression>

#include <algorithm>

namespace Faults
{
using namespace Core;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr auto faultLasts = 130s; // longer than an alert may take
constexpr int repairRounds = 40;
} // namespace

Life::Life(quint32 seed) : m_random(seed), m_cluster(seed)
{
    m_cluster.watcherTick = [this] {
        const QList<Watch::Alert> alerts = m_watcher.tick();
        for (const Watch::Alert &alert : alerts)
            tell(u"  alert: "_s + alert.title + u" | "_s + alert.message.simplified());
        for (const QString &complaint : m_judge.check(m_cluster.world(), m_cluster.now(), alerts))
            complain(complaint);
    };
    m_cluster.pass(30s);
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
        const QList<Routine> routines
            = routinesOn(m_cluster.world(), node, m_random.bounded(100, 103));
        const int kind = m_random.bounded(4);
        if (kind == 0)
            causeFault();
        else
            runRoutine(routines.at(m_random.bounded(int(routines.size()))), kind == 1);
        repair();
    }
    for (const int guest : m_cluster.guestsThatRanTwice())
        complain(u"guest %1 ran twice"_s.arg(guest));
    for (const QString &volume : m_cluster.volumesWithLostWrites())
        complain(u"a write to %1 is lost"_s.arg(volume));
}

// A cut replication link is left to tests/histories, which can repair the split brain.
QString Life::pickFault()
{
    static const QStringList faults{u"power-cut NODE"_s,
                                    u"kill NODE"_s,
                                    u"power-cut quorum"_s,
                                    u"guest-stop 103"_s,
                                    u"service-stop-fails GUEST; guest-stop GUEST"_s,
                                    u"disk-detach NODE r2"_s};
    ++m_events;
    m_judge.expectsSilence = false;
    QString fault = faults.at(m_random.bounded(int(faults.size())));
    fault.replace(u"NODE"_s, nodeName(m_random.bounded(1, 3)).text());
    return fault.replace(u"GUEST"_s, QString::number(m_random.bounded(100, 103)));
}

void Life::causeFault()
{
    type(pickFault());
    m_cluster.pass(faultLasts);
}

void Life::runRoutine(const Routine &routine, bool withFault)
{
    // The even moments are during a verb, and the odd ones between two.
    const int faultAt = withFault ? m_random.bounded(2 * int(routine.verbs.size()) - 1) : -1;
    m_judge.intended = routine.intended;
    for (int i = 0; i < routine.verbs.size(); ++i) {
        const bool isDone = runVerb(routine.verbs.at(i), faultAt == 2 * i);
        // After a failed action, only an earlier result or a disabled service is still intended.
        if (!isDone && i == 0 && routine.verbs.first().kind != VerbKind::DisableService)
            m_judge.intended.clear();
        if (faultAt == 2 * i + 1)
            return causeFault();
        if (faultAt == 2 * i || !isDone)
            return m_cluster.pass(faultLasts);
        m_cluster.pass(m_random.bounded(2) == 0 ? 20s : faultLasts);
    }
}

bool Life::runVerb(const Verb &verb, bool withFault)
{
    ++m_events;
    const ActionPlan plan = planOn(m_cluster, verb);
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
    const Lab::World before = m_cluster.world();
    const ActionResult result = FaultyConsole(m_cluster, fault).runJob(plan);
    const bool isDone = result.outcome.kind == OutcomeKind::Done;
    tell((isDone ? u"  done "_s : u"  not done: "_s) + result.text());
    if (isDone && !hasTakenEffect(verb, before, m_cluster.world()))
        complain(u"Done, but it has not taken effect"_s);
    if (!isDone && !withFault)
        complain(u"a routine action failed"_s);
    return isDone;
}

bool Life::isWhole()
{
    const Health &health = m_watcher.monitor().view().health;
    return troublesOf(m_cluster.world()).isEmpty() && m_judge.openAlerts().isEmpty()
        && std::ranges::all_of(health.problems, [](const Problem &problem) {
               return problem.isAdvice() || problem.acceptance;
           });
}

void Life::repairNode(const Lab::Node &node)
{
    const QString name = u' ' + nodeName(node.id).text();
    if (node.stage == Lab::Stage::Off || node.hung)
        return type(u"power-cut%1; boot%1"_s.arg(name));
    if (!node.running())
        return;
    for (const Lab::Resource &resource : m_cluster.world().resources) {
        const Lab::DrbdSide &side = resource.side(node.id);
        const QString operands = name + u' ' + QString::fromStdString(resource.name);
        if (side.disk == Lab::Disk::Diskless)
            type(u"disk-attach"_s + operands);
        else if (side.connection == Lab::Connection::StandAlone)
            type(u"drbd-connect"_s + operands);
        else if (side.role != Lab::Role::Primary && side.connection == Lab::Connection::Connected)
            type(u"drbd-primary"_s + operands);
    }
    if (!node.cman)
        type(u"cman-start"_s + name);
    else if (!node.qdiskd)
        type(u"qdiskd-start"_s + name);
    else if (!node.fence.joined)
        type(u"fence-join"_s + name);
    else if (!node.rgmanager)
        type(u"rgmanager-start"_s + name);
}

void Life::closeJobs()
{
    for (const Job &job : jobsOf(*m_watcher.monitor().view().snapshot)) {
        const auto planner
            = job.intent.kind == JobKind::Drill ? planJobResumption : planJobAbandonment;
        if (const ActionPlan plan = planner(job.id(), *m_cluster.snapshot()); !plan.blocked())
            tell(logText(plan.title) + FaultyConsole(m_cluster).runJob(plan).text());
    }
}

// After a fault, an administrator types what is missing. A routine leaves nothing to repair.
void Life::repair()
{
    const Lab::World &world = m_cluster.world();
    m_events += m_judge.expectsSilence ? 0 : 1;
    for (int round = 0; round < repairRounds && m_complaints.isEmpty() && !isWhole(); ++round) {
        m_cluster.pass(20s);
        if (m_judge.expectsSilence)
            continue;
        if (world.quorum.stage == Lab::Stage::Off)
            type(u"boot quorum"_s);
        for (const Lab::Node &node : world.nodes)
            repairNode(node);
        if (!troublesOf(world).filter(QRegularExpression(u"^(node|copy)"_s)).isEmpty())
            continue;
        for (Lab::Service &service : m_cluster.simulation().changeWorld().services) {
            service.stopFails = false;
            if (service.frozen)
                type(u"service-unfreeze %1"_s.arg(service.vmid));
            else if (service.state == Lab::ServiceState::Failed)
                type(u"service-disable %1; wait 3; service-enable %1"_s.arg(service.vmid));
            else if (service.state == Lab::ServiceState::Disabled
                     || service.state == Lab::ServiceState::Stopped)
                type(u"service-enable %1"_s.arg(service.vmid));
        }
        if (troublesOf(world).contains(u"guest 103"))
            type(u"guest-start 103"_s);
        closeJobs();
    }
    if (m_complaints.isEmpty() && !isWhole())
        complain(u"not whole after the repair: "_s + troublesOf(world).join(u", "_s)
                 + m_judge.openAlerts().value(0).title);
    for (Lab::Service &service : m_cluster.simulation().changeWorld().services)
        service.stopFails = false;
    m_judge.intended.clear();
    m_judge.expectsSilence = true;
    m_cluster.pass(45s); // a guest that is still booting would ignore a shutdown
}
} // namespace Faults
