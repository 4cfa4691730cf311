// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace Ctl
{
// Selects the language of messages and numbers: "en", "fr", or empty for the system's. Returns
// false for any other. Main thread.
bool setLanguage(const QString &language);
} // namespace Ctl
