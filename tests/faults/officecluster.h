// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "office/cluster.h"
#include "tests/faults/faultycluster.h"
#include "tests/faults/officescripts.h"

namespace Faults
{
// Proxmox VE 9 with ZFS replication.
class OfficeCluster : public FaultyCluster
{
public:
    explicit OfficeCluster(quint64 seed,
                           const Lab::Office::SharedFiles &layout = Lab::Office::officeLayout());

    Lab::Office::Cluster &office() { return m_office; }
    const Lab::Office::State &state() const { return m_office.state(); }

    std::string stateDigest() override;
    // A step must see each round of the HA manager.
    Lab::Time longestPollInterval() const override { return std::chrono::seconds(9); }
    std::map<int, int> hostsOfGuests() const override;
    std::set<int> guestsMeantToRun() const override;
    std::set<int> guestsThatRanTwice() const override { return state().ranTwice; }
    QStringList volumesWithLostWrites() const override;
    std::set<int> takeRolledBackGuests() override;
    QStringList troubles() const override;
    std::function<bool(const Core::Verb &)> effectTest() const override;
    QList<VerbCase> verbCases() const override;
    QList<Routine> routines(int node, int haGuest) const override;
    QMap<Core::VerbKind, const char *> verbsWithoutRoutine() const override;
    FaultMenu faults() const override;
    QStringList repairs() const override;
    void forgetFaults() override;

protected:
    std::optional<std::string> apply(const std::vector<std::string> &event) override;
    Lab::Answer start(int node, const Core::Command &command) override;
    ProbeOutputs probeOutputs(int node) override;

private:
    std::pair<QByteArray, QByteArray> configurationChange() override;

    Lab::Office::Cluster m_office;
    std::map<std::string, OfficeScripts> m_scripts; // by node
};

// The Office layout with only these guests, and their jobs and HA resources.
Lab::Office::SharedFiles officeLayoutWith(const std::set<int> &guests);
} // namespace Faults
