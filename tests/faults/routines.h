// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/verbs.h"
#include "mechanisms/simulation.h"

namespace Faults
{
// Verbs that lead from a healthy cluster back to a healthy one.
struct Routine {
    QList<Core::Verb> verbs;
    QStringList intended = {}; // the troubles that the user accepts meanwhile; see troublesOf()
};

QList<Routine> routinesOn(const Lab::World &world, int node, int haGuest);
QMap<Core::VerbKind, const char *> verbsWithoutRoutine(); // with the reason
} // namespace Faults
