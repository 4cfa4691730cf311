// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace Ctl
{
// The completions for the last of `words`, which may be empty. They are not filtered by that word.
// ":clusters" and ":files" are placeholders that the shell expands itself.
QStringList completionsFor(QStringList words);
} // namespace Ctl
