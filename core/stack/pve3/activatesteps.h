// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/configuration/activationrequest.h"

// For the planner of activations alone.
namespace Core
{
struct ActivationTarget {
    const ActivationRequest &wish;
    NodeName node; // where it is written
    QList<NodeName> members; // that answer now
    quint32 version = 0;
};
// Compare, write beside, validate, activate, and a look at each member. They keep what they need.
std::vector<Step> activationSteps(const ActivationTarget &target);
} // namespace Core
