// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/commands/confdiff.h"

namespace Ctl
{
// Compares stored versions, or the files currently on a cluster's nodes.
int diffVersions(const QString &cluster, const QString &before, const QString &after, bool json);
// Prints one such version, with its passwords masked.
int showVersion(const QString &cluster, const QString &version);
} // namespace Ctl
