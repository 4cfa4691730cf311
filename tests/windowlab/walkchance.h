// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>
#include <QString>

namespace Testing
{
// Random choices for the walk, derived only from a seed and the step number. A list item is chosen
// by its name, so the other items, which depend on timing, do not matter and the same seed repeats
// the same walk.
class WalkRandom
{
public:
    explicit WalkRandom(quint64 seed) : m_seed(seed) { }
    quint64 seed() const { return m_seed; }
    int step() const { return m_step; }
    void next() { ++m_step; }

    // Returns a number from 0 to below - 1 for the given purpose.
    int number(const QString &purpose, int below) const
    {
        return below > 0 ? int(hashWithSeed(purpose) % quint64(below)) : 0;
    }
    bool once(const QString &purpose, int in) const { return number(purpose, in) == 0; }
    // Returns the index of the chosen name, or -1 if there is none.
    qsizetype oneOf(const QStringList &names) const
    {
        qsizetype chosen = -1;
        quint64 highest = 0;
        for (qsizetype i = 0; i < names.size(); ++i) {
            const quint64 rank = hashWithSeed(names[i]);
            if (chosen < 0 || rank > highest) {
                chosen = i;
                highest = rank;
            }
        }
        return chosen;
    }

private:
    // FNV-1a hash of the text, mixed with splitmix64.
    quint64 hashWithSeed(const QString &words) const
    {
        quint64 value = 0xCBF29CE484222325ULL ^ (m_seed * 0x9E3779B97F4A7C15ULL);
        for (const QChar letter : words + QString::number(m_step))
            value = (value ^ letter.unicode()) * 0x100000001B3ULL;
        value = (value ^ (value >> 30)) * 0xBF58476D1CE4E5B9ULL;
        value = (value ^ (value >> 27)) * 0x94D049BB133111EBULL;
        return value ^ (value >> 31);
    }

    quint64 m_seed;
    int m_step = 0;
};
} // namespace Testing
