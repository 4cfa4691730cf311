// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/failover/failovercontrol.h"

#include "core/action/node/lastdrill.h"
#include "core/incidents/failoverproofs.h"
#include "core/stack/stacks.h"
#include "gui/actions/actioncenter.h"
#include "gui/actions/actionoffers.h"
#include "gui/actions/journalmodel.h"
#include "gui/base/words.h"
#include "gui/failover/failoverpage.h"
#include "gui/topology/topologypanel.h"

namespace Gui
{
FailoverControl::FailoverControl(FailoverPage &page, TopologyPanel &topology, ActionCenter &center,
                                 const JournalModel &auditLog, QObject *parent)
    : QObject(parent), m_page(page), m_topology(topology), m_center(center), m_auditLog(auditLog)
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
                           const ClusterSource &source)
{
    m_name = name;
    m_view = view;
    m_source = &source;
    m_page.show(view, source);
    m_topology.whatIf().setDrillAvailable(
        Core::hasVerb(Core::VerbKind::DrillPowerLoss, *view.snapshot));
}

void FailoverControl::simulate(const QList<Core::Failure> &failures)
{
    emit topologyRequested();
    m_topology.setWhatIf(true);
    m_topology.whatIf().simulate(failures);
}

void FailoverControl::startDrill(const QList<Core::Failure> &failures)
{
    // A drill is real, so it must not appear under the simulation's heading.
    m_topology.setWhatIf(false);
    if (const std::optional<Core::Verb> verb = Core::drillOf(failures); verb && m_source)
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
    if (!verb || !Core::hasVerb(verb->kind, *m_view.snapshot))
        return {.text
                = proof ? proved : tr("No drill is available for this failure on this cluster.")};
    // The audit log also contains drills whose incident is still open or was recorded by an older
    // release.
    constexpr qint64 incidentLeadSeconds
        = 5; // seconds; an incident starts at the node's last response
    if (proof && (!loggedDrill || proof->at.secsTo(loggedDrill->at) <= incidentLeadSeconds))
        return {.isOffered = true, .text = proved};
    const std::optional<Fact> last = lastDrill(failures);
    return {.isOffered = true,
            .text = last ? last->value : tr("This failure has not been tested in a drill yet.")};
}

InspectorFacts FailoverControl::facts() const
{
    InspectorFacts facts = m_topology.whatIf().facts();
    if (const std::optional<Fact> last = lastDrill(m_topology.whatIf().prediction().failures))
        facts.facts << *last;
    return facts;
}
} // namespace Gui
