// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/commands/confdiff.h"

namespace Ctl
{
// Of versions that are kept and those on the nodes of a cluster now.
int diffVersions(const QString &cluster, const QString &before, const QString &after, bool json);
} // namespace Ctl
