// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/buttonplans.h"

#include "core/model/facts/firstof.h"
#include "core/monitor/clustermonitor.h"
#include "core/stack/stacks.h"
#include "gui/actions/subjectverbs.h"

#include <QPromise>
#include <QThreadPool>

#include <algorithm>
#include <memory>
#include <utility>

namespace Gui
{
namespace
{
ActionOffer offerOnSnapshot(const Core::Verb &verb, const Core::ClusterSnapshot &snapshot)
{
    const auto planner
        = [verb](const Core::ClusterSnapshot &now) { return Core::planVerb(verb, now); };
    return {verb, planner(snapshot), planner};
}
} // namespace

void ButtonPlans::follow(ClusterSource *source, const Subject &selected)
{
    if (source == m_source && selected == m_selected)
        return;
    if (m_source)
        m_source->disconnect(this);
    if (source)
        connect(source, &ClusterSource::changed, this, &ButtonPlans::planAhead);
    m_source = source;
    m_selected = selected;
    m_verbs.clear();
    m_snapshot.reset();
    m_offers.clear();
    dropOldestAhead(m_ahead.size());
}

ActionOffer ButtonPlans::offerOf(const Core::Verb &verb, const ClusterView &view)
{
    if (!m_verbs.contains(verb))
        m_verbs << verb;
    if (view.snapshot != m_snapshot)
        advanceTo(view.snapshot);
    if (const ActionOffer *known = Core::firstWith(m_offers, &ActionOffer::verb, verb))
        return *known;
    return m_offers.emplaceBack(offerOnSnapshot(verb, *m_snapshot));
}

std::optional<ActionOffer> ButtonPlans::offerOf(Core::VerbKind kind, const Subject &subject,
                                                const ClusterView &view)
{
    const std::optional<Core::Verb> verb = verbFor(kind, subject, view);
    return verb ? std::optional(offerOf(*verb, view)) : std::nullopt;
}

void ButtonPlans::planAhead(const Core::SnapshotPtr &snapshot)
{
    // Without an assessment, the view has this snapshot already.
    if (m_verbs.isEmpty() || !m_source->monitor().isAssessing())
        return;
    if (m_ahead.size() > Core::AssessmentQueue::capacity)
        dropOldestAhead(1);
    const auto promise = std::make_shared<QPromise<ActionOffer>>();
    promise->start();
    m_ahead << Ahead{snapshot, promise->future()};
    QThreadPool::globalInstance()->start([promise, snapshot, verbs = m_verbs] {
        for (const Core::Verb &verb : verbs) {
            if (!promise->isCanceled())
                promise->addResult(offerOnSnapshot(verb, *snapshot));
        }
        promise->finish();
    });
}

void ButtonPlans::advanceTo(const Core::SnapshotPtr &snapshot)
{
    const Core::SnapshotPtr earlier = std::exchange(m_snapshot, snapshot);
    const auto ahead = std::ranges::find(m_ahead, snapshot, &Ahead::snapshot);
    if (ahead == m_ahead.end()) {
        if (earlier && !Core::equalIgnoringCounters(*earlier, *snapshot))
            m_offers.clear();
        return;
    }
    m_offers.clear();
    for (int ready = 0; ahead->offers.isResultReadyAt(ready); ++ready)
        m_offers << ahead->offers.resultAt(ready);
    dropOldestAhead(ahead - m_ahead.begin() + 1);
}

void ButtonPlans::dropOldestAhead(qsizetype count)
{
    for (qsizetype dropped = 0; dropped < count; ++dropped)
        m_ahead.takeFirst().offers.cancel();
}
} // namespace Gui
