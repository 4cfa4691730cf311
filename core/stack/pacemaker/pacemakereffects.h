// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/verbeffects.h"

namespace Core
{
// The resources, constraints and cluster options after a verb.
class PacemakerEffects : public VerbEffects
{
public:
    void applyVerb(const Verb &verb, const QList<GuestView> &guests,
                   ClusterSnapshot &snapshot) const override;
};
} // namespace Core
