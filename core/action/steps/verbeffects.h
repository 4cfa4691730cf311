// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/guests.h"
#include "core/plan/plan.h"

namespace Core
{
// A second base class for a stack whose own facts change with a verb.
class VerbEffects
{
public:
    virtual ~VerbEffects() = default;
    virtual void applyVerb(const Verb &verb, const QList<GuestView> &guests,
                           ClusterSnapshot &snapshot) const = 0;
};
} // namespace Core
