// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/raised.h"

// The linker must be able to leave out this whole file, so it defines nothing else.
namespace Core
{
bool raiseFinding(const Finding &)
{
    return true;
}

Problems raiseProblems(Problems problems)
{
    return problems;
}
} // namespace Core
