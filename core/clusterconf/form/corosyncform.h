// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/form/formbuilder.h"
#include "core/clusterconf/lint.h"

namespace Core
{
// The settings of a corosync.conf: quorum, failure detection, the nodes and their network.
std::vector<FormGroup> corosyncGroups(FormBuilder &builder, const LintContext &context);
} // namespace Core
