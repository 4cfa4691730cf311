// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/setupspec.h"

namespace Core
{
// The part of the survey that reads Proxmox VE. It reads files rather than calling the Perl tools,
// which take about a second each to start.
QByteArray pveSurvey(const SetupSpec &spec, const NodeName &machine);
} // namespace Core
