// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/resourceterms.h"

#include "core/model/clusterkind.h"

namespace Core
{
bool usesResourceTerms(const ClusterSnapshot &snapshot)
{
    return kindOf(snapshot).words().haManager == u"Pacemaker";
}
} // namespace Core
