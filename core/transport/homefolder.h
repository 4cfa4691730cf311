// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace Core
{
// A system service has no HOME, and Qt then looks for keys and data in /. This sets the variable to
// the account's home folder. Call it before any thread starts.
void ensureHomeVariable();
} // namespace Core
