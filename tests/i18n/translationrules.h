// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/i18n/tsfile.h"

namespace I18n
{
// Returns one message per error in a translation. Unfinished translations are not checked.
QList<QString> checkEntry(const Entry &entry, const QString &language);

// French requires a no-break space before : ; ! ? % and inside « ». Returns one message per
// violation.
QList<QString> checkFrench(const QString &text);
} // namespace I18n
