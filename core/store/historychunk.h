// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/store/historyseries.h"

#include <optional>
#include <vector>

namespace Core
{
// The slots of one row of the file: one series, one tier, one time range. A value type.
class HistoryChunk
{
public:
    HistoryChunk(int tier, qint64 start);

    int tier() const { return m_tier; }
    qint64 start() const { return m_start; } // seconds since the epoch
    qint64 end() const { return m_start + length(m_tier); }
    static qint64 length(int tier) { return historyTiers[size_t(tier)].step * slotsPerChunk; }
    static qint64 startOf(int tier, qint64 at); // the start of the chunk that contains `at`

    void add(qint64 at, float value); // adds the value to its slot; `at` must be within the chunk
    // Returns nullopt for a gap.
    std::optional<HistoryPoint> at(int slot) const;

    // The compressed form. decoded() returns none if the bytes are not a chunk of this tier.
    QByteArray encoded() const;
    static std::optional<HistoryChunk> decoded(int tier, qint64 start, const QByteArray &bytes);

private:
    struct Slot {
        float minimum = 0;
        float maximum = 0;
        double sum = 0;
        int count = 0; // 0 marks a gap
    };
    int m_tier;
    qint64 m_start;
    // Not an array: QHash reserves room for many more values than it holds.
    std::vector<Slot> m_slots = std::vector<Slot>(slotsPerChunk);
};
} // namespace Core
