// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/failover/guestimpact.h"

#include <QDate>

namespace Gui
{
enum class FailureDepth : quint8 { Single, Double };

// A failure, or a pair of failures, with its predicted effects: a row of the failover matrix.
struct Scenario {
    Core::Prediction prediction;
    QList<GuestImpact> impacts; // one for each of prediction.guests
    std::optional<Core::EvidenceRef> staleEvidence = {}; // too old to prove a good outcome
    QDate lastSeen = {}; // when the failure last occurred in a drill or an incident
    bool failedThen = false;

    // Never reports a restart as certain if the evidence is stale.
    GuestImpact impact(qsizetype guest) const;
    std::optional<Core::TimeRange> outage() const; // the outage of the guests that restart
    Tone tone() const;
    QString title() const; // "node1 loses its network"
    bool isSameFailure(const Scenario &other) const;
    friend bool operator==(const Scenario &, const Scenario &) = default;
};

// Single failures are in a fixed order, double failures worst first. Pure; any thread.
QList<Scenario> scenariosOf(const ClusterView &view, FailureDepth depth);
// Sets staleEvidence by the same limits as the Failover verdict.
void markStaleEvidence(Scenario &scenario, const Core::AgeOf &age);
bool matchesFilter(const Core::GuestFate &guest, const QString &filter);
} // namespace Gui
