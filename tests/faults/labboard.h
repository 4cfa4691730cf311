// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/run/runjob.h"
#include "mechanisms/simulation.h"

namespace Faults
{
// The files that resources/node/lease.sh and the job records leave on the simulated nodes.
class LabBoard final : public Core::JobBoard
{
public:
    explicit LabBoard(Lab::Simulation &simulation) : m_simulation(simulation) { }

    void publish(const Core::Job &job) override { m_job = job; }
    Core::Expected<void> storeRecord(const QString &file, const Core::Job &job) override;
    Core::Expected<void> removeRecord(const QString &file) override;

    void renewLease();
    void releaseLease();
    QMap<QString, QByteArray> &recordsOn(int node) { return filesOf(node).records; }
    std::string probeOutput(int node);

private:
    struct Files {
        int boot = 0;
        Lab::Time leaseEnd{0};
        QByteArray lease;
        QByteArray action;
        QMap<QString, QByteArray> records;
    };

    Files &filesOf(int node);
    void onReachableNodes(const std::function<void(Files &)> &change);

    Lab::Simulation &m_simulation;
    Core::Job m_job;
    std::map<int, Files> m_files;
};
} // namespace Faults
