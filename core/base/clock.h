// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDateTime>

#include <chrono>

namespace Core
{
// Injectable time source. `elapsed` is monotonic (for ages and timeouts); `now` is the
// workstation's calendar time in UTC (for display and records).
class Clock
{
public:
    virtual ~Clock() = default;
    virtual std::chrono::milliseconds elapsed() const = 0;
    virtual QDateTime now() const = 0;
};

class SystemClock final : public Clock
{
public:
    std::chrono::milliseconds elapsed() const override
    {
        return std::chrono::duration_cast<std::chrono::milliseconds>(
            std::chrono::steady_clock::now().time_since_epoch());
    }
    QDateTime now() const override { return QDateTime::currentDateTimeUtc(); }
};
} // namespace Core
