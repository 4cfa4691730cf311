// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/freedmemory.h"

#include <QTimer>

#ifdef __GLIBC__
#include <malloc.h>
#endif

namespace Core
{
// glibc keeps the freed pages in the middle of its heap, so each peak would stay resident.
void releaseFreedMemoryPeriodically([[maybe_unused]] QObject *owner)
{
#ifdef __GLIBC__
    auto *timer = new QTimer(owner);
    timer->callOnTimeout([] { ::malloc_trim(0); });
    timer->start(std::chrono::minutes(1));
#endif
}
} // namespace Core
