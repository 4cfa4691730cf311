// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace Ctl
{
// The words that a shell can offer for the last of `words`, which may be empty. They are not
// filtered by that word. ":clusters" and ":files" stand for what the shell lists itself.
QStringList completionsFor(QStringList words);
} // namespace Ctl
