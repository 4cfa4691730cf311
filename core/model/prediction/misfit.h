// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/message.h"
#include "core/base/observed.h"

namespace Core
{
enum class FitAspect : quint8 {
    StorageScope, // storage.cfg excludes the node
    Storage,
    File,
    Bridge,
    Device,
    Processor,
    MachineVersion
};

// Ordered by severity.
enum class FitEffect : quint8 {
    Accepted, // an unchecked setting that a user has checked
    StartsWithout, // an optional device
    Unchecked, // a setting that only a user can check
    Unknown, // a fact is missing
    PreventsStart
};

// A start applies a guest's pending changes, and a live migration does not.
enum class GuestArrival : quint8 { Start, LiveMigration };

// One way in which a node does not, or may not, meet a guest's configuration.
struct Misfit {
    FitAspect aspect = FitAspect::Device;
    FitEffect effect = FitEffect::PreventsStart;
    QString key = {}; // in the guest's configuration; empty if there is no single key
    Message why = {};
    EvidenceRef evidence = {};
};
using Misfits = QList<Misfit>;
} // namespace Core
