// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/provider/provider.h"

namespace Core
{
// The script whose output parseHostSettings() reads. `root` precedes every path.
QByteArray hostSettingsScript(const QString &root = {});
QList<Probe> hostProbes(const MachineContext &context);
QList<Probe> sbdProbes(const MachineContext &context);
} // namespace Core
