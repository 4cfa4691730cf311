// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/lockfile.h"

#include <QCoreApplication>

namespace Core
{
bool acquireLockFile(QLockFile &lock, std::chrono::milliseconds timeout)
{
    if (lock.tryLock(timeout))
        return true;
    qint64 holder = 0;
    if (!lock.getLockInfo(&holder, nullptr, nullptr)
        || holder != QCoreApplication::applicationPid())
        return false;
    // The removal fails while a holder has the file open, even within this process.
    return lock.removeStaleLockFile() && lock.tryLock(0);
}
} // namespace Core
