// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace Core
{
// Whether a run of letters and digits belongs to the vocabulary of Binôme or of the cluster's
// tools, in resources/vocabulary. Ignores case. Any thread.
bool isPublicWord(const QString &word);
} // namespace Core
