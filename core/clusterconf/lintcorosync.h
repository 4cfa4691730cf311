// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/corosyncsheet.h"

namespace Core
{
// The findings for the release in the context, else for the release that the files suggest.
QList<Finding> corosyncFindings(const CorosyncText &conf, const LintContext &context);
} // namespace Core
