// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace Ctl
{
int runBmc(const QStringList &arguments);
} // namespace Ctl
