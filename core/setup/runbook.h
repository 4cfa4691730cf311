// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/survey.h"

namespace Core
{
// Returns every stage with its commands and files, as Markdown in the current language. The text
// contains no secrets. Main thread.
QString setupRunbook(const SetupState &state);
} // namespace Core
