// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/stack/pve/haoverview.h"

// `binomectl ha CLUSTER status`. The JSON keys are a public interface; see binomectl-tasks(1).
namespace Ctl
{
int printHaStatus(const QString &cluster, bool json);

QString haStatusText(const Core::HaOverview &overview);
QByteArray haStatusDocument(const Core::HaOverview &overview);
} // namespace Ctl
