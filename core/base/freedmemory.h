// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

class QObject;

namespace Core
{
// Returns freed memory to the system once a minute, for as long as `owner` lives.
void releaseFreedMemoryPeriodically(QObject *owner);
} // namespace Core
