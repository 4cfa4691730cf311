// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/subcommand.h"

namespace Ctl
{
// The JSON keys of its listings are a public interface; see binomectl-cluster(1).
Subcommand clusterSubcommand();
} // namespace Ctl
