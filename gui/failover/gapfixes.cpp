// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/failover/gapfixes.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/health/resourceterms.h"
#include "core/model/prediction/isolatedvote.h"
#include "core/model/prediction/loadedconfig.h"
#include "core/model/prediction/replicationcut.h"
#include "core/stack/stacks.h"

#include <QCoreApplication>

#include <algorithm>

namespace Gui
{
namespace
{
constexpr qsizetype guestsFixedByName = 3;

class FixList
{
    Q_DECLARE_TR_FUNCTIONS(Gui::GapFixes)
    using Action = GapFix::Action;
    using Kind = Core::RequirementKind;

public:
    FixList(const Scenario &scenario, const QString &filter, const ClusterView &view,
            const ClusterSource &source)
        : m_scenario(scenario), m_prediction(scenario.prediction), m_filter(filter), m_view(view),
          m_snapshot(*view.snapshot), m_source(source)
    {
        for (const Core::Failure &failure : m_prediction.failures) {
            if (m_lost.isEmpty() && failure.kind != Core::FailureKind::Bmc)
                m_lost = failure.node;
        }
        if (!m_lost.isEmpty())
            m_survivor = Core::peerOf(m_snapshot, m_lost);
    }

    QList<GapFix> build()
    {
        if (!m_survivor.isEmpty()
            && Core::isLost(Core::machineOf(m_snapshot, m_survivor), m_snapshot)) {
            addPageFix(tr("Bring %1 back into the cluster").arg(m_survivor.text()),
                       tr("Show nodes"), QStringLiteral("nodes"));
            return m_fixes;
        }
        const bool gap = m_prediction.state == Core::VerdictState::Warning
            || m_prediction.state == Core::VerdictState::Bad;
        if (gap && !m_prediction.shared.isEmpty())
            addRecordPartsFix(
                tr("Connect the devices that depend on %1 to a second power supply or switch, "
                   "then update the settings")
                    .arg(m_prediction.shared));
        if (gap)
            addPendingRestartFixes();
        addQuorumFixes();
        addFencingFixes();
        addLinkFixes();
        addHaManagerFixes();
        addPlacementFixes();
        addCapacityFixes();
        if (gap && m_fixes.isEmpty())
            addProblemsPageFix(tr("Fix the problems that cause this outcome"));
        if (m_scenario.tone() == Tone::Unknown || scenarioIncludes(GuestImpact::Unknown)
            || scenarioIncludes(GuestImpact::RestartUnchecked))
            addProblemsPageFix(
                tr("Check the node connections: the data for this prediction is missing or "
                   "out of date"));
        addUnprotectedGuestFixes();
        addRiskDecision();
        return m_fixes;
    }

private:
    bool isLive() const { return m_source.replay() == nullptr; }
    bool usesClusterConf() const
    {
        return Core::kindOf(m_snapshot).words().configuration == u"cluster.conf";
    }
    bool scenarioIncludes(GuestImpact impact) const { return m_scenario.impacts.contains(impact); }
    bool scenarioIncludes(Core::Turn turn) const
    {
        return Core::firstWith(m_prediction.timeline, &Core::Consequence::turn, turn) != nullptr;
    }
    bool hasQuorumServer() const
    {
        return (m_snapshot.configuration && m_snapshot.configuration->quorumDisk)
            || std::ranges::any_of(m_snapshot.machines, [](const Core::Machine &machine) {
                   return machine.kind == Core::MachineKind::QuorumServer;
               });
    }

    // The guests under HA for which this requirement is not met.
    QList<Core::GuestFate> guestsFailingRequirement(Kind kind) const
    {
        QList<Core::GuestFate> guests;
        for (qsizetype i = 0; i < m_prediction.guests.size(); ++i) {
            const Core::GuestFate &guest = m_prediction.guests[i];
            const auto *requirement
                = Core::firstWith(guest.requirements, &Core::Requirement::kind, kind);
            if (requirement && requirement->state == Core::RequirementState::NotMet
                && m_scenario.impacts[i] != GuestImpact::NotUnderHa)
                guests << guest;
        }
        return guests;
    }

    void add(const GapFix &fix, bool available = true)
    {
        m_fixes << (available ? fix : GapFix{.text = fix.text});
    }
    void addPageFix(const QString &text, const QString &button, const QString &page)
    {
        add({.text = text, .button = button, .action = Action::ShowPage, .page = page});
    }
    void addSetupFix(const QString &text)
    {
        add({.text = text,
             .button = tr("Set up…"),
             .action = Action::ShowPage,
             .page = QStringLiteral("setup")},
            isLive());
    }
    void addProblemsPageFix(const QString &text)
    {
        addPageFix(text, tr("Show problems"), QStringLiteral("diagnosis"));
    }
    void addGuestsPageFix(const QString &text)
    {
        addPageFix(text,
                   Core::usesResourceTerms(*m_view.snapshot) ? tr("Show resources")
                                                             : tr("Show guests"),
                   QStringLiteral("guests"));
    }
    void addRecordPartsFix(const QString &text)
    {
        add({.text = text, .button = tr("Record…"), .action = Action::EditParts}, isLive());
    }
    void addRecipeFix(const QString &text, ConfRecipeId recipe, int guest = 0)
    {
        add({.text = text,
             .button = tr("Set up…"),
             .action = Action::Recipe,
             .recipe = recipe,
             .guest = guest},
            m_source.confReader() != nullptr && isForCorosync(recipe) != usesClusterConf());
    }
    void addPlanFix(const QString &text, const QString &button, const Core::Verb &verb)
    {
        add({.text = text, .button = button, .action = Action::Plan, .verb = verb},
            isLive() && Core::hasVerb(verb.kind, m_snapshot));
    }
    void addQuorumServerFix()
    {
        if (usesClusterConf())
            addRecipeFix(tr("Add a quorum disk"), ConfRecipeId::QuorumDisk);
        else
            addSetupFix(tr("Add a quorum server (QDevice)"));
    }

    void addPendingRestartFixes()
    {
        if (!scenarioIncludes(GuestImpact::FenceRace) && !scenarioIncludes(GuestImpact::FenceLoop))
            return;
        for (const Core::Problem &problem : m_view.health.problems) {
            if (problem.remedy == Core::VerbKind::RestartDaemons)
                addPlanFix(Core::rendered(problem.title), tr("Restart services…"),
                           {.kind = Core::VerbKind::RestartDaemons, .node = problem.node});
        }
    }

    void addQuorumFixes()
    {
        if (!scenarioIncludes(Core::Turn::LosesQuorum) || !m_prediction.shared.isEmpty())
            return;
        if (!hasQuorumServer())
            addQuorumServerFix();
        else if (includes(m_prediction, Core::FailureKind::QuorumDisk) && !m_lost.isEmpty())
            add({tr("If the quorum server fails, repair it promptly: without it, a single node has "
                    "no quorum")});
        else {
            addProblemsPageFix(tr("Restore the missing quorum vote"));
            addSetupFix(tr("If the quorum server is lost, replace it"));
        }
    }

    void addFencingFixes()
    {
        if (!scenarioIncludes(Core::Turn::NotFenced))
            return;
        const QString node = m_lost.text();
        if (m_prediction.failures.contains(Core::Failure{Core::FailureKind::Bmc, m_lost})) {
            const QString pdu = tr("Add a switched PDU as a second fencing level");
            if (usesClusterConf())
                addRecipeFix(pdu, ConfRecipeId::SecondMethod);
            else
                addSetupFix(pdu);
            if (m_prediction.designRisk)
                addRecordPartsFix(
                    tr("If %1 has two power supplies on separate feeds, record both feeds")
                        .arg(node));
            return;
        }
        const Core::ClusterConfig configuration
            = m_snapshot.configuration.value_or(Core::ClusterConfig());
        if (usesClusterConf() && configuration.fenceDevices.isEmpty())
            addRecipeFix(tr("Configure fencing for %1").arg(node), ConfRecipeId::FenceByBmc);
        else
            addProblemsPageFix(tr("Repair the fencing of %1").arg(node));
    }

    void addLinkFixes()
    {
        const bool race = scenarioIncludes(GuestImpact::FenceRace);
        if (race && includes(m_prediction, Core::FailureKind::ReplicationLink))
            return add({tr("Bond two network interfaces for the replication link")});
        if (race && Core::mayFenceWhenIsolated(m_lost, m_snapshot))
            return addProblemsPageFix(
                tr("Shorten quorum_dev_poll, so that an isolated node loses quorum "
                   "before it can fence"));
        const bool decidedRace = m_prediction.designRisk && scenarioIncludes(Core::Turn::Fenced);
        if ((race || decidedRace) && !hasQuorumServer())
            addQuorumServerFix();
        if (race && Core::usesResourceTerms(*m_view.snapshot))
            add({tr("Delay the fencing of one node (pcmk_delay_base)")});
        const bool loop = includes(m_prediction, Core::FailureKind::ClusterLink);
        const std::optional<Core::QuorumDisk> disk
            = m_snapshot.configuration.value_or(Core::ClusterConfig()).quorumDisk;
        if ((loop || race) && disk && !Core::hasMasterWins(*disk))
            addPageFix(
                tr("Set master_wins on the quorum disk, without heuristics, so that only one "
                   "node keeps quorum"),
                tr("Edit…"), QStringLiteral("configuration"));
        if (loop || scenarioIncludes(GuestImpact::Unreachable))
            add({tr("Bond two network interfaces on separate switches")});
        if (scenarioIncludes(GuestImpact::Unreachable) && Core::usesResourceTerms(*m_view.snapshot))
            add({tr("Add a ping resource and a location constraint based on it")});
        if (std::ranges::any_of(m_prediction.timeline, Core::isLosslessSplitBrain)) {
            add({tr("Let DRBD fence the peer: set “fencing resource-and-stonith” and a fence-peer "
                    "handler")});
            add({tr("Bond two network interfaces for the replication link")});
        }
        if (scenarioIncludes(GuestImpact::SplitBrainRisk))
            addGuestsPageFix(tr("Run all guests that share a DRBD resource on the same node"));
    }

    void addHaManagerFixes()
    {
        if (guestsFailingRequirement(Kind::HaManager).isEmpty())
            return;
        const QString manager = Core::kindOf(m_snapshot).words().haManager;
        if (Core::isWithoutHaManager(Core::machineOf(m_snapshot, m_survivor), m_snapshot))
            addPlanFix(tr("Start %1 on %2").arg(manager, m_survivor.text()), tr("Start…"),
                       {.kind = Core::VerbKind::StartHa, .node = m_survivor});
        else
            addProblemsPageFix(tr("Reactivate %1 on %2").arg(manager, m_survivor.text()));
    }

    void addPlacementFixes()
    {
        qsizetype frozen = 0;
        bool restricted = false;
        for (const Core::GuestFate &fate : guestsFailingRequirement(Kind::Placement)) {
            const Core::GuestView *guest = guestOf(m_view, fate.id);
            if (!guest || !guest->service || !guest->service->frozen)
                restricted = true;
            else if (matchesFilter(fate, m_filter) && ++frozen <= guestsFixedByName)
                addPlanFix(tr("Return %1 to HA control").arg(fate.name), tr("Unfreeze…"),
                           {.kind = Core::VerbKind::ThawService, .vmid = fate.id});
        }
        if (restricted)
            addGuestsPageFix(tr("Remove the rule or clear the error that prevents a start on %1")
                                 .arg(m_survivor.text()));
    }

    void addCapacityFixes()
    {
        const QString node = m_survivor.text();
        if (!guestsFailingRequirement(Kind::Storage).isEmpty()) {
            const bool replicated = !m_view.replication.isEmpty();
            if (includes(m_prediction, Core::FailureKind::ReplicationLink))
                add({tr("Bond two replication links, and promptly repair any link that fails")});
            else if (replicated)
                addPageFix(tr("Resynchronize all disks to %1").arg(node), tr("Show replication"),
                           QStringLiteral("replication"));
            else
                add({tr("Put every disk on shared storage, or replicate it to %1").arg(node)});
        }
        if (!guestsFailingRequirement(Kind::Network).isEmpty())
            add({tr("Create the missing network or bridge on %1").arg(node)});
        if (!guestsFailingRequirement(Kind::Memory).isEmpty())
            add({tr("Free or add memory on %1").arg(node)});
    }

    void addUnprotectedGuestFixes()
    {
        qsizetype count = 0;
        for (qsizetype i = 0; i < m_prediction.guests.size(); ++i) {
            const Core::GuestFate &guest = m_prediction.guests[i];
            if (m_scenario.impacts[i] != GuestImpact::NotUnderHa || !matchesFilter(guest, m_filter)
                || ++count > guestsFixedByName)
                continue;
            const QString text = tr("Put %1 under HA").arg(guest.name);
            if (usesClusterConf())
                addRecipeFix(text, ConfRecipeId::GuestUnderHa, guest.id);
            else
                addPlanFix(text, tr("Set up…"),
                           {.kind = Core::VerbKind::ProtectGuest, .vmid = guest.id});
        }
        if (count > guestsFixedByName)
            addGuestsPageFix(
                tr("Put %n more guest(s) under HA", nullptr, int(count - guestsFixedByName)));
    }

    void addRiskDecision()
    {
        if (m_prediction.accepted)
            add({tr("This design risk is accepted"), tr("Reopen"), Action::ReopenRisk}, isLive());
        else if (m_prediction.designRisk && isLive())
            add({tr("Accept this design risk"), tr("Accept…"), Action::AcceptRisk});
    }

    const Scenario &m_scenario;
    const Core::Prediction &m_prediction;
    const QString &m_filter;
    const ClusterView &m_view;
    const Core::ClusterSnapshot &m_snapshot;
    const ClusterSource &m_source;
    Core::NodeName m_lost; // empty if no node fails
    Core::NodeName m_survivor;
    QList<GapFix> m_fixes;
};
} // namespace

QList<GapFix> gapFixes(const Scenario &scenario, const QString &filter, const ClusterView &view,
                       const ClusterSource &source)
{
    return FixList(scenario, filter, view, source).build();
}
} // namespace Gui
