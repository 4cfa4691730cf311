// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

#include <optional>

namespace Ctl
{
int runAdd(const QStringList &arguments);
int runTrust(const QStringList &arguments);

// Takes every "--host-key FINGERPRINT" out of the arguments. The exit code if one is malformed.
std::optional<int> takeHostKeys(QStringList &arguments, QStringList &fingerprints,
                                const char *commandName);
} // namespace Ctl
