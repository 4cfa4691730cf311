// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/form/formbuilder.h"

namespace Core
{
// The settings of a cluster.conf: quorum, failure detection, fencing and HA services.
std::vector<FormGroup> cmanGroups(FormBuilder &builder);
} // namespace Core
