// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/message.h"
#include "core/model/facts/drbd.h"

// Estimates when a resync will finish. Pure.
namespace Core
{
// The amount left to copy at one moment. Times come from one monotonic clock. Samples are
// chronological, about one per second.
struct SyncSample {
    std::chrono::milliseconds at{0};
    Bytes left;
    friend bool operator==(const SyncSample &, const SyncSample &) = default;
};

// The current state of the resync, from the side that reports the most.
struct SyncConditions {
    DrbdConnection connection = DrbdConnection::Unknown;
    QString flags; // the /proc/drbd flags: r/s a p u d s
    std::optional<Rate> minimum; // c-min-rate; unset if unknown
    bool guestsWrite = false;
};

enum class ForecastState : quint8 { Unknown, Running, Stalled, Done };
struct Forecast {
    ForecastState state = ForecastState::Unknown;
    std::chrono::milliseconds at{0}; // the time of the last sample
    Bytes left;
    Rate rate; // the current rate, averaged over about ten seconds
    // The time from `at` to the end; unset while it is unknown. earliest <= remaining <= latest.
    std::optional<std::chrono::milliseconds> remaining, earliest, latest;
    std::optional<std::chrono::milliseconds> stalledSince; // on the clock of the samples
    Message cause; // the cause of a stall or low rate; empty at DRBD's target rate
    Message notice; // explains a changed estimate or a growing amount; usually empty
    friend bool operator==(const Forecast &, const Forecast &) = default;
};

// The minimum time without progress that counts as a stall.
constexpr std::chrono::seconds stallAfter{10};
// Older samples are not used.
constexpr std::chrono::minutes forecastMemory{20};

// Appends a sample. The first and last samples of a stall are kept, however long it lasts.
void appendSyncSample(QList<SyncSample> &samples, const SyncSample &next);

// Uses only this run's samples. The estimate comes from the mean rate of the last minutes, and the
// range from the fastest and slowest rates seen.
Forecast forecast(const QList<SyncSample> &samples, const SyncConditions &conditions);

// Returns nullopt if the rate is zero or the time is unreasonably long.
std::optional<std::chrono::milliseconds> timeToCopy(Bytes amount, Rate rate);
} // namespace Core
