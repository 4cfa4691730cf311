// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace Ctl
{
// Shuts the cluster down within a deadline. Meant for a UPS daemon.
int runPowerFailure(const QStringList &arguments);
} // namespace Ctl
