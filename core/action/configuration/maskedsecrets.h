// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

namespace Core
{
// Blocks a file that has a mask in place of a password, as the output of `conf show` does.
void blockMaskedSecrets(ActionPlan &plan, const QByteArray &text);
} // namespace Core
