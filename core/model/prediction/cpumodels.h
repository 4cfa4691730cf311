// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

// The host CPU flags that the CPU models of QEMU and Proxmox VE require. Pure; any thread.
namespace Core
{
struct CpuRequirement {
    QStringList flags = {}; // as named in /proc/cpuinfo
    bool isComplete = false; // otherwise the model may require further flags
};

// `changes` are applied in order, and have QEMU's names: "+sse4.1", "-pcid".
CpuRequirement cpuRequirementOf(const QString &model, const QStringList &changes);
// Whether a node that does not list this flag cannot provide it. KVM emulates some other flags, and
// the kernel hides or renames some.
bool isAlwaysListedFlag(const QString &flag);
} // namespace Core
