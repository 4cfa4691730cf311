// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/document.h"

namespace Core
{
// Whether an attribute of this name holds a secret: a password, an SNMP community or an IPMI key.
// The path of a script that prints one is not a secret.
bool isSecret(QStringView attributeName);

// The ranges of secret values, in order; the text need not be well-formed. Comments are included,
// because a commented-out password is often still valid.
QList<TextRange> secretRanges(QStringView text);

// Replaces each secret value with "***" and preserves line numbers. Used for diffs, exports, logs
// and snapshots.
QString masked(const QString &text);
} // namespace Core
