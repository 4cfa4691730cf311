// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/patch.h"
#include "mechanisms/simulation.h"
#include "render/text.h"

#include <functional>
#include <map>
#include <string>

namespace Faults
{
Core::NodeName nodeName(int node);
int nodeNumber(const Core::NodeName &node);
bool isReachable(const Lab::World &world, int node);

using ProbeOutputs = std::map<std::string, Lab::Answer>; // by probe

// Feeds the output of the training cluster to the product's probes, without advancing its time.
class LabProbes
{
public:
    LabProbes(Lab::Simulation &simulation, std::function<ProbeOutputs(int node)> outputsOf);
    void add(const Core::Patch &facts); // that never change
    Core::SnapshotPtr poll();
    LabProbes reopened() const; // like a console with an empty data folder

private:
    QList<Core::Patch> pollNode(int node, const QDateTime &now);

    Lab::Simulation &m_simulation;
    std::function<ProbeOutputs(int node)> m_outputsOf;
    Core::ClusterSnapshot m_snapshot;
    QList<Core::Patch> m_steadyFacts;
    std::map<int, ProbeOutputs> m_lastOutputs; // by node
};
} // namespace Faults
