// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/historychunk.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <limits>

namespace Core
{
namespace
{
constexpr float gap = std::numeric_limits<float>::quiet_NaN();
constexpr int planes = int(sizeof(float));

// In the finest tier a slot holds one value; in the others minimum, mean and maximum.
int valuesPerSlot(int tier)
{
    return tier == 0 ? 1 : 3;
}

// Stores the first bytes of all numbers, then the second bytes, and so on. Grouping similar bytes
// halves zlib's output. Little-endian on every machine.
void putFloat(QByteArray &bytes, qsizetype index, qsizetype count, float value)
{
    const auto bits = std::bit_cast<quint32>(value);
    char *const data = bytes.data();
    for (int plane = 0; plane < planes; ++plane)
        data[plane * count + index] = char((bits >> (8 * plane)) & 0xff);
}

float getFloat(const QByteArray &bytes, qsizetype index, qsizetype count)
{
    quint32 bits = 0;
    for (int plane = 0; plane < planes; ++plane)
        bits |= quint32(quint8(bytes[plane * count + index])) << (8 * plane);
    return std::bit_cast<float>(bits);
}
} // namespace

HistoryChunk::HistoryChunk(int tier, qint64 start) : m_tier(tier), m_start(start)
{
}

qint64 HistoryChunk::startOf(int tier, qint64 at)
{
    const qint64 size = length(tier);
    return at - (at % size + size) % size;
}

void HistoryChunk::add(qint64 at, float value)
{
    Slot &slot = m_slots[size_t((at - m_start) / historyTiers[size_t(m_tier)].step)];
    slot.minimum = slot.count ? std::min(slot.minimum, value) : value;
    slot.maximum = slot.count ? std::max(slot.maximum, value) : value;
    slot.sum += double(value);
    ++slot.count;
}

std::optional<HistoryPoint> HistoryChunk::at(int slot) const
{
    const Slot &slotData = m_slots[size_t(slot)];
    if (slotData.count == 0)
        return std::nullopt;
    return HistoryPoint{m_start + slot * historyTiers[size_t(m_tier)].step, slotData.minimum,
                        float(slotData.sum / slotData.count), slotData.maximum};
}

QByteArray HistoryChunk::encoded() const
{
    const qsizetype count = qsizetype(slotsPerChunk) * valuesPerSlot(m_tier);
    QByteArray bytes(count * planes, '\0');
    for (int i = 0; i < slotsPerChunk; ++i) {
        const std::optional<HistoryPoint> point = at(i);
        putFloat(bytes, i, count, point ? point->mean : gap);
        if (valuesPerSlot(m_tier) == 1)
            continue;
        putFloat(bytes, slotsPerChunk + i, count, point ? point->minimum : gap);
        putFloat(bytes, 2 * slotsPerChunk + i, count, point ? point->maximum : gap);
    }
    constexpr int fast = 3; // zlib level: a third of the time of 6, 5 % more bytes
    return qCompress(bytes, fast);
}

std::optional<HistoryChunk> HistoryChunk::decoded(int tier, qint64 start, const QByteArray &bytes)
{
    const int columns = valuesPerSlot(tier);
    const qsizetype count = qsizetype(slotsPerChunk) * columns;
    const QByteArray plain = qUncompress(bytes);
    if (plain.size() != count * planes)
        return std::nullopt;
    HistoryChunk chunk(tier, start);
    for (int i = 0; i < slotsPerChunk; ++i) {
        const float mean = getFloat(plain, i, count);
        if (std::isnan(mean))
            continue;
        const float low = columns == 1 ? mean : getFloat(plain, slotsPerChunk + i, count);
        const float high = columns == 1 ? mean : getFloat(plain, 2 * slotsPerChunk + i, count);
        chunk.m_slots[size_t(i)] = {low, high, double(mean), 1};
    }
    return chunk;
}
} // namespace Core
