// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/commandtable.h"

namespace Ctl
{
int runFence(const QStringList &arguments);
int runPower(const QStringList &arguments);
int runNode(const QStringList &arguments);
int runMigrate(const QStringList &arguments);
int runHa(const QStringList &arguments);
int runReplicate(const QStringList &arguments);
int runDrbd(const QStringList &arguments);
} // namespace Ctl
