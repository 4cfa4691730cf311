// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QLockFile>

#include <chrono>

namespace Core
{
// Like QLockFile::tryLock(), but also replaces the lock of a killed process whose ID this process
// has inherited. That happens at every restart of a container, and by chance on Windows.
bool acquireLockFile(QLockFile &lock, std::chrono::milliseconds timeout = {});
} // namespace Core
