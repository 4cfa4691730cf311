// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/freedmemory.h"

namespace Core
{
// The Windows heap decommits free pages by itself.
void releaseFreedMemoryPeriodically(QObject *)
{
}
} // namespace Core
