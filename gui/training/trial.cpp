// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/training/trial.h"

#include "gui/base/words.h"

namespace Gui
{
namespace
{
using namespace Qt::StringLiterals;

struct Events {
    QStringList breaks;
    QStringList repairs; // empty if it recovers automatically
};

// The `binome-lab do` events that cause and repair the failure.
Events labEventsForFailure(const Core::Failure &failure)
{
    const QString node = failure.node.text();
    switch (failure.kind) {
    case Core::FailureKind::Hang:
        return {{u"hang"_s, node}, {}}; // the node is restarted by fencing
    case Core::FailureKind::PowerLoss:
        return {{u"power-cut"_s, node}, {u"boot"_s, node}};
    case Core::FailureKind::Network:
        return {{u"cut"_s, u"lan:"_s + node}, {u"heal"_s, u"lan:"_s + node}};
    case Core::FailureKind::QuorumDisk:
        return {{u"power-cut"_s, u"quorum"_s}, {u"boot"_s, u"quorum"_s}};
    case Core::FailureKind::ReplicationLink:
        return {{u"cut"_s, u"drbd"_s}, {u"heal"_s, u"drbd"_s}};
    case Core::FailureKind::ClusterLink:
        return {{u"cut"_s, u"lan"_s}, {u"heal"_s, u"lan"_s}};
    case Core::FailureKind::Bmc:
        return {{u"bmc-cut"_s, node}, {u"bmc-heal"_s, node}};
    }
    return {};
}

QList<LabStep> labStepsForPrediction(const Core::Prediction &prediction, QStringList Events::*which)
{
    QList<LabStep> steps;
    for (const Core::Failure &failure : prediction.failures) {
        const QStringList event = labEventsForFailure(failure).*which;
        if (!event.isEmpty())
            steps << LabStep{event};
    }
    return steps;
}

QString predictedText(const Core::DrillGuest &guest)
{
    using Core::Fate;
    switch (guest.prediction.fate) {
    case Fate::GoesOn:
        return Trial::tr("Predicted: no outage");
    case Fate::Restarts:
    case Fate::RestartsOnOldData:
        return guest.expected ? Trial::tr("Predicted: down for %1 to %2")
                                    .arg(Core::rendered(Core::lowerBoundText(*guest.expected)),
                                         Core::rendered(Core::upperBoundText(*guest.expected)))
                              : Trial::tr("Predicted: restarts");
    case Fate::Unprotected:
        return Trial::tr("Predicted: down until its node rejoins");
    case Fate::StaysDown:
        return Trial::tr("Predicted: stays down");
    case Fate::Unknown:
        break;
    }
    return Trial::tr("No prediction");
}

// Returns an empty string while an outage is still possible.
QString observedText(const Core::DrillGuest &guest, const Core::Drill &drill)
{
    if (!guest.down)
        return drill.isOver() ? Trial::tr("Measured: no outage") : QString();
    const bool ended = guest.down->until.isValid();
    const std::chrono::milliseconds lasted(
        guest.down->from.msecsTo(ended ? guest.down->until : drill.lastSeen()));
    return (ended ? Trial::tr("Measured: down for %1") : Trial::tr("Still down after %1"))
        .arg(Core::durationText(lasted));
}
} // namespace

void Trial::begin(const Core::Prediction &prediction, const Core::ClusterSnapshot &now,
                  const QDateTime &at)
{
    m_drill.emplace(prediction, now, at);
    emit labStepsRequested(labStepsForPrediction(prediction, &Events::breaks));
}

void Trial::follow(const Core::ClusterSnapshot &snapshot, const QDateTime &at)
{
    if (!isTrialRunning())
        return;
    m_drill->record(snapshot, at);
    if (m_drill->isOver())
        emit labStepsRequested(labStepsForPrediction(m_drill->prediction(), &Events::repairs));
}

InspectorFacts Trial::facts() const
{
    InspectorFacts facts;
    if (!m_drill)
        return facts;
    const bool over = m_drill->isOver();
    const Core::VerdictState state = m_drill->state();
    facts.title = tr("Drill");
    facts.tone = toneOf(state);
    facts.badge = !over                        ? tr("Running")
        : state == Core::VerdictState::Warning ? tr("Not as predicted")
                                               : tr("As predicted");
    const QString what = Core::rendered(Core::sentenceOf(m_drill->prediction().failures));
    facts.note = over ? tr("Failure: %1. The drill has ended.").arg(what)
                      : tr("Failure: %1. Result expected at %2.")
                            .arg(what, Words::clock(m_drill->predictedEndTime()));
    for (const Core::DrillGuest &guest : m_drill->guests())
        facts.facts << Fact{
            guest.prediction.name,
            (predictedText(guest) + u'\n' + observedText(guest, *m_drill)).trimmed(),
            over ? std::optional(toneOf(guest.state)) : std::nullopt};
    return facts;
}
} // namespace Gui
