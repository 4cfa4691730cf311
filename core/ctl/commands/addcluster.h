// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/subcommand.h"

#include <QStringList>

#include <optional>

namespace Ctl
{
QList<Form> addClusterForms(); // of the cluster command

// Reports a malformed host key fingerprint, and returns the exit code for it.
std::optional<int> checkFingerprints(const QStringList &fingerprints, const char *commandName);
} // namespace Ctl
