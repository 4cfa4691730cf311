// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace Core
{
// The host in "nas:/export", "//nas/share", "192.0.2.1:3260" or "[2001:db8::1]:3260". A name or an
// address alone is returned as it is.
QString hostInAddress(const QString &address);
} // namespace Core
