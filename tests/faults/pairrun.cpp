// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/pairrun.h"

#include "core/model/facts/firstof.h"

#include <algorithm>

namespace Faults
{
using namespace Core;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
using Losses = PairOperator::Losses;

constexpr auto clusterSettlesWithin = 150s;
constexpr auto operatorLooksEvery = 40s;
constexpr int looksBeforeLoss = 2; // without another offer
constexpr int looksBeforeGivingUp = 8;
constexpr int mostSteps = 40;
} // namespace

PairRun::PairRun(PairSite &site) : m_site(site), m_cluster(site.cluster())
{
    m_cluster.watcherTick = [this] { watch(); };
    m_cluster.pass(30s);
}

// With both nodes reachable, a new console reads the same facts as the watcher.
void PairRun::watch()
{
    m_judge.checkWrites();
    const SnapshotPtr before = m_watcher.monitor().view().snapshot;
    const QList<Watch::Alert> alerts = m_watcher.tick();
    m_judge.noteAlerts(alerts);
    for (const QString &complaint : m_screen.check(m_watcher.monitor(), m_cluster.guestTruth(),
                                                   m_cluster.clock().now(), alerts))
        m_judge.complain(u"screen"_s, complaint);
    if (m_watcher.monitor().view().snapshot == before)
        return;
    m_judge.checkStatements(m_watcher.monitor().view(), u"the watcher"_s);
    const std::string state = m_cluster.stateDigest();
    if (std::exchange(m_judgedState, state) != state
        && isReachable(m_cluster.world(), 1) != isReachable(m_cluster.world(), 2))
        m_judge.checkStatements(
            viewOfFirstSnapshot(m_cluster.firstSnapshotOfNewConsole(), m_cluster.clock().now()),
            u"a new console"_s);
}

QString PairRun::cause(const QString &name)
{
    if (!m_faults.isEmpty())
        m_cluster.pass(m_faults.last().settles);
    watch(); // the real watcher polls four times as often as this one
    const QList<PairFault> faults = m_site.pairFaults();
    const PairFault fault = *firstWith(faults, &PairFault::name, name);
    if (const QString reason = m_site.whyImpossible(fault); !reason.isEmpty())
        return reason;
    m_faults << fault;
    if (fault.verb) {
        m_operator.openConsole();
        if (m_operator.run(m_cluster.plan(*fault.verb), Losses::Declined))
            return {};
        m_judge.tell(u"refused: "_s + m_operator.obstacles().join(u" | "));
    }
    m_judge.faultStrikes();
    m_operator.type(fault.begins);
    return {};
}

bool PairRun::isGreen() const
{
    const auto isHarmless
        = [](const Problem &problem) { return problem.isAdvice() || problem.acceptance; };
    return m_cluster.troubles().isEmpty() && m_cluster.world().cut.empty()
        && !m_judge.hasOpenAlerts()
        && std::ranges::all_of(m_watcher.monitor().view().health.problems, isHarmless);
}

void PairRun::endByOperator()
{
    m_cluster.pass(clusterSettlesWithin);
    int idleLooks = 0;
    for (int steps = 0; !isGreen() && steps < mostSteps && idleLooks < looksBeforeGivingUp;) {
        const bool hasActed = m_operator.takeNextStep(Losses::Declined)
            || (idleLooks >= looksBeforeLoss && m_operator.takeNextStep(Losses::Confirmed));
        steps += hasActed ? 1 : 0;
        idleLooks = hasActed ? 0 : idleLooks + 1;
        m_cluster.pass(operatorLooksEvery);
    }
    // Without any copy, only a backup can help.
    if (!isGreen() && m_site.hasCopyOfEveryGuest()) {
        for (const QString &obstacle : m_operator.obstacles())
            m_judge.tell(u"  shown: "_s + obstacle);
        m_judge.complain(u"stuck"_s,
                         u"no way back to green: "_s + m_cluster.troubles().join(u", "));
    }
    m_judge.conclude();
}

void PairRun::endUnattended()
{
    for (const PairFault &fault : std::as_const(m_faults)) {
        m_cluster.pass(clusterSettlesWithin);
        m_judge.faultStrikes();
        m_operator.type(fault.ends);
    }
    m_cluster.pass(2 * clusterSettlesWithin);
    for (const Lab::Time end = m_cluster.now() + m_site.longestRetry();
         m_judge.hasOpenAlerts() && m_cluster.now() < end;)
        m_cluster.pass(clusterSettlesWithin);
    m_judge.conclude();
}

ActionPlan PairRun::prepareRestoration(int node)
{
    m_cluster.pass(m_faults.last().settles);
    m_operator.type(u"boot %1; power-off %1; wait 10"_s.arg(nodeName(node).text()));
    Verb verb{VerbKind::RestoreNode, nodeName(node)};
    for (const GuestView &guest : m_operator.openConsole().guests) {
        if (guest.highlyAvailable && m_site.homeOf(guest.id) == node)
            verb.moreGuests << guest.id;
    }
    return m_cluster.plan(verb);
}

void PairRun::runWithFault(const ActionPlan &plan, const Fault &fault)
{
    m_judge.tell(u"with “%1” at “%2”"_s.arg(fault.events,
                                            logText(plan.steps.at(size_t(fault.step)).info.title)));
    if (!m_operator.run(plan, Losses::Declined, fault))
        m_judge.complain(u"stuck"_s, u"the restoration after one fault is refused"_s);
}
} // namespace Faults
