// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/survey.h"

namespace Core
{
// Every stage with its commands and files, as Markdown in the current language. It has no secret.
// Main thread.
QString setupRunbook(const SetupState &state);
} // namespace Core
