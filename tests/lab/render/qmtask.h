// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "commands.h"

#include <functional>

namespace Lab
{

// Runs `work` as a task, as qm does for long operations. Its output and result go to the task's
// log.
Answer asTask(const Call &call, const char *type, const Guest &guest,
              const std::function<Answer()> &work);

} // namespace Lab
