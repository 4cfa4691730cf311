// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/message.h"

#include <QStringList>

namespace Core
{
// "a, b, c", or "a, b and 98 more" if there are more than `limit` names.
Argument shortList(const QStringList &names, qsizetype limit = 10);
// For display: applies shortList() to each argument that is a comma-separated list.
Message withShortLists(Message text);
} // namespace Core
