// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace Core
{
// The candidate that `word` is probably a misspelling of; empty if none is close. Letter case,
// hyphens and underscores do not count as differences.
QString closestSpelling(const QString &word, const QStringList &candidates);

// Whether the author of an unknown key probably meant to name a jump host.
bool resemblesJumpHost(const QString &key);
} // namespace Core
