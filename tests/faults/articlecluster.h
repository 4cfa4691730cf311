// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/faults/faultycluster.h"
#include "tests/histories/writebook.h"

namespace Faults
{
// Proxmox VE 3 with DRBD.
class ArticleCluster : public FaultyCluster
{
public:
    explicit ArticleCluster(quint64 seed);

    std::string stateDigest() override;
    std::map<int, int> hostsOfGuests() const override;
    std::set<int> guestsMeantToRun() const override;
    std::set<int> guestsThatRanTwice() const override { return m_ranTwice; }
    QStringList volumesWithLostWrites() const override;
    std::set<int> takeRolledBackGuests() override { return {}; } // DRBD is synchronous
    QStringList troubles() const override;
    std::function<bool(const Core::Verb &)> effectTest() const override;
    QList<VerbCase> verbCases() const override;
    QList<Routine> routines(int node, int haGuest) const override;
    QMap<Core::VerbKind, const char *> verbsWithoutRoutine() const override;
    FaultMenu faults() const override;
    QStringList repairs() const override;
    void forgetFaults() override;

protected:
    ArticleCluster(const Lab::World &world, quint64 seed);
    Lab::Answer start(int node, const Core::Command &command) override;
    ProbeOutputs probeOutputs(int node) override;
    void observe() override;
    std::optional<std::string> apply(const std::vector<std::string> &event) override;

private:
    std::pair<QByteArray, QByteArray> configurationChange() override;

    Histories::WriteBook m_writes;
    std::set<int> m_ranTwice;
};
} // namespace Faults
