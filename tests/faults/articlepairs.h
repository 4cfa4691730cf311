// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/faults/articlecluster.h"
#include "tests/faults/articlewrites.h"
#include "tests/faults/copyprobes.h"

namespace Faults
{
// The Article cluster with small disks, and with the probes and files of a split-brain repair.
class ArticlePairs final : public ArticleCluster, public PairSite
{
public:
    ArticlePairs();

    FaultyCluster &cluster() override { return *this; }
    std::string stateDigest() override;
    QList<PairFault> pairFaults() const override;
    QString whyImpossible(const PairFault &fault) const override;
    int homeOf(int guest) const override { return world().guest(guest)->homeNode; }
    QString migrationTo(int node) const override;
    QList<ManualStep> stepsAskedBy(const QString &sentence, const Core::Problem &problem) override;
    QString nextStepOfManual() const override;
    QList<int> guestsNamedIn(const QString &text) const override;
    bool hasFailedOverByItself(int guest) const override;
    QList<LostWrites> takeLostWrites() override { return m_guestWrites.takeLosses(); }
    void giveUpWrites(int guest) override { m_guestWrites.giveUp(guest); }
    bool hasExclusiveWrites(int node, const QString &subject) const override;
    bool hasCopyOfEveryGuest() const override;

private:
    std::optional<std::string> apply(const std::vector<std::string> &event) override;
    Lab::Answer start(int node, const Core::Command &command) override;
    ProbeOutputs probeOutputs(int node) override;
    void observe() override;
    QList<Core::ActionPlan> repairPlans(const Core::Problem &problem);
    QList<Core::Verb> verbsAskedBy(const QString &sentence, const Core::Problem &problem) const;

    Histories::VirtualFiles m_files{simulation()};
    ArticleWrites m_guestWrites{simulation(), m_files};
    CopyProbes m_copyProbes;
    Lab::Time m_bothPoweredAt{0};
    bool m_hasNodeStayedOff = false; // for longer than a fence takes
};
} // namespace Faults
