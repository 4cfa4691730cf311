// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/failover/failovercontrol.h"

#include "core/action/node/lastdrill.h"
#include "core/incidents/failoverproofs.h"
#include "core/model/prediction/failuremodel.h"
#include "core/stack/pve/clustertasks.h"
#include "core/stack/stacks.h"
#include "gui/actions/actioncenter.h"
#include "gui/actions/actionoffers.h"
#include "gui/actions/journalmodel.h"
#include "gui/base/words.h"
#include "gui/failover/failoverpage.h"
#include "gui/topology/topologypanel.h"
#include "gui/training/trial.h"

namespace Gui
{
FailoverControl::FailoverControl(FailoverPage &page, TopologyPanel &topology, ActionCenter &center,
                                 const JournalModel &auditLog, QObject *parent)
    : QObject(parent), m_page(page), m_topology(topology), m_center(center), m_auditLog(auditLog),
      m_trial(new Trial(this))
{
    page.setDrillLookup(
        [this](const QList<Core::Failure> &failures) { return drillStatus(failures); });
    connect(&page, &FailoverPage::simulationRequested, this, &FailoverControl::simulate);
    connect(&page, &FailoverPage::drillRequested, this, &FailoverControl::startDrill);
    connect(&page, &FailoverPage::planRequested, this, &FailoverControl::openPlan);
    connect(&page, &FailoverPage::partsRequested, this, [this] {
        simulate({});
        m_topology.whatIf().openPartsMenu();
    });
    connect(&topology.whatIf(), &WhatIf::drillRequested, this, &FailoverControl::startDrill);
}

void FailoverControl::show(const QString &name, const ClusterView &view,
                           const ClusterSource &source, bool training)
{
    m_name = name;
    m_view = view;
    m_source = &source;
    m_usesTrials = training && !Core::isProxmoxVe4OrLater(*view.snapshot);
    updateOffers();
}

void FailoverControl::updateOffers()
{
    m_page.show(m_view, *m_source);
    // One trial at a time: each one restores the cluster at its end.
    m_topology.whatIf().setTrialAvailable(m_usesTrials && !m_trial->isTrialRunning());
    m_topology.whatIf().setDrillAvailable(
        !m_usesTrials && Core::hasVerb(Core::VerbKind::DrillPowerLoss, *m_view.snapshot));
}

void FailoverControl::simulate(const QList<Core::Failure> &failures)
{
    emit topologyRequested();
    m_topology.setWhatIf(true);
    m_topology.whatIf().simulate(failures);
}

void FailoverControl::startDrill(const QList<Core::Failure> &failures)
{
    if (!m_source || (m_usesTrials && m_trial->isTrialRunning()))
        return;
    const std::optional<Core::Verb> verb = Core::drillOf(failures);
    if (m_usesTrials) {
        const Core::FailureModel model(*m_view.snapshot, m_view.replication);
        m_trial->begin(model.predict(failures), *m_view.snapshot, m_source->now());
        m_trialShown = true;
        updateOffers();
    }
    // A drill is real, so it must not appear under the simulation's heading.
    m_topology.setWhatIf(false);
    if (m_usesTrials)
        emit topologyRequested();
    else if (verb)
        openPlan(*verb);
}

void FailoverControl::openPlan(const Core::Verb &verb)
{
    m_center.presentPlan(m_name, offerOf(verb, m_view).planner);
}

std::optional<Fact> FailoverControl::lastDrill(const QList<Core::Failure> &failures) const
{
    const std::optional<Core::Verb> verb = Core::drillOf(failures);
    const auto last = verb ? Core::lastDrill(m_auditLog.entries(), m_name, *verb) : std::nullopt;
    if (!last || !Core::isCoveredByDrill(failures.first(), *m_view.snapshot))
        return std::nullopt;
    return Fact{
        .value
        = tr("Last drill, %1: %2").arg(Words::moment(last->at), Core::rendered(last->result)),
        .tone = last->asPredicted ? Tone::Ok : Tone::Warning};
}

DrillStatus FailoverControl::drillStatus(const QList<Core::Failure> &failures) const
{
    if (!m_source || m_source->replay())
        return {.text = tr("Drills are not available in a recording.")};
    const std::optional<Core::Verb> verb = Core::drillOf(failures);
    const auto loggedDrill
        = verb ? Core::lastDrill(m_auditLog.entries(), m_name, *verb) : std::nullopt;
    std::optional<Core::FailoverProof> proof
        = Core::lastProofOf(failures, m_source->incidents(), *m_view.snapshot);
    if (proof && loggedDrill)
        Core::addDrillResult(*proof, loggedDrill->at, loggedDrill->result);
    const QString proved = proof ? Core::rendered(Core::sentenceOf(*proof)) : QString();
    if (m_usesTrials) {
        const DrillStatus trial = trialStatus(failures);
        return {trial.offer, trial.text.isEmpty() ? proved : trial.text};
    }
    if (!verb || !Core::hasVerb(verb->kind, *m_view.snapshot))
        return {.text
                = proof ? proved : tr("No drill is available for this failure on this cluster.")};
    // The audit log also contains drills whose incident is still open or was recorded by an older
    // release.
    constexpr qint64 incidentLeadSeconds
        = 5; // seconds; an incident starts at the node's last response
    if (proof && (!loggedDrill || proof->at.secsTo(loggedDrill->at) <= incidentLeadSeconds))
        return {DrillStatus::Offer::Plan, proved};
    const std::optional<Fact> last = lastDrill(failures);
    return {DrillStatus::Offer::Plan,
            last ? last->value : tr("This failure has not been tested in a drill yet.")};
}

DrillStatus FailoverControl::trialStatus(const QList<Core::Failure> &failures) const
{
    const Core::Drill *drill = m_trial->drill();
    if (drill && !drill->isOver())
        return {.text = tr("A drill is running. Result expected at %1.")
                            .arg(Words::clock(drill->predictedEndTime()))};
    if (!drill || drill->prediction().failures != failures)
        return {DrillStatus::Offer::Trial};
    return {DrillStatus::Offer::Trial,
            tr("Last drill, %1: %2")
                .arg(Words::moment(drill->began()), Core::rendered(Core::drillResultText(*drill)))};
}

bool FailoverControl::hasFacts() const
{
    return m_topology.isWhatIf() || (m_usesTrials && m_trialShown && m_trial->wasTrialStarted());
}

InspectorFacts FailoverControl::facts() const
{
    if (!m_topology.isWhatIf())
        return m_trial->facts();
    InspectorFacts facts = m_topology.whatIf().facts();
    if (const std::optional<Fact> last = lastDrill(m_topology.whatIf().prediction().failures))
        facts.facts << *last;
    return facts;
}

void FailoverControl::dismissFacts()
{
    if (m_topology.isWhatIf())
        m_topology.setWhatIf(false);
    else
        m_trialShown = false;
}
} // namespace Gui
