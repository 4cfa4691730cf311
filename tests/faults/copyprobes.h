// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/faults/labprobes.h"

namespace Faults
{
// The probes of an Article node that matter only once its copies differ: the kernel log,
// the volumes, the after-sb policies and the tasks.
class CopyProbes
{
public:
    void addTo(ProbeOutputs &outputs, Lab::Simulation &simulation, int node);

private:
    struct KernelLog {
        std::string lines;
        std::string output;
    };
    std::map<int, KernelLog> m_logs; // by node
};
} // namespace Faults
