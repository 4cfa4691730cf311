// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/faults/officecluster.h"
#include "tests/faults/officereplacement.h"
#include "tests/faults/officewrites.h"

namespace Faults
{
// Office with an HA VM on each node, and a replicated VM outside HA. The faults of one guest strike
// the HA VM that began on their node.
class OfficePairs : public OfficeCluster, public PairSite
{
public:
    OfficePairs();

    FaultyCluster &cluster() override { return *this; }
    std::string stateDigest() override;
    QList<PairFault> pairFaults() const override;
    QString whyImpossible(const PairFault &fault) const override;
    std::chrono::seconds longestRetry() const override { return std::chrono::minutes(35); }
    int homeOf(int guest) const override;
    QString migrationTo(int node) const override;
    QList<ManualStep> stepsAskedBy(const QString &sentence, const Core::Problem &problem) override;
    QString nextStepOfManual() const override { return {}; }
    QList<int> guestsNamedIn(const QString &text) const override;
    bool hasFailedOverByItself(int guest) const override
    {
        return state().shared.resources.contains(guest) && !m_parked.contains(guest);
    }
    QList<LostWrites> takeLostWrites() override { return m_guestWrites.takeLosses(); }
    void giveUpWrites(int) override { }
    bool hasExclusiveWrites(int node, const QString &subject) const override;
    bool hasCopyOfEveryGuest() const override;

protected:
    const OfficeReplacement &replacement() const { return m_replacement; }
    Lab::Answer start(int node, const Core::Command &command) override;

private:
    std::optional<std::string> apply(const std::vector<std::string> &event) override;
    ProbeOutputs probeOutputs(int node) override;
    void observe() override;
    QList<ManualStep> replacementStepsAskedBy(const QString &sentence);
    QList<ManualStep> takeoversBeforeReplacement();

    int m_offForTakeovers = 0; // a reinstalled node
    OfficeReplacement m_replacement{office()};
    OfficeWrites m_guestWrites{office().state()};
    std::set<int> m_parked; // HA has left them stopped, so only a person starts them
};
} // namespace Faults
