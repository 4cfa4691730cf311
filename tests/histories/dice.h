// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <QStringList>

#include <random>

namespace Histories
{
// The same seed gives the same numbers with every standard library.
class Dice
{
public:
    explicit Dice(quint64 seed) : m_random(seed) { }

    int below(qsizetype count) { return int(m_random() % quint64(count)); }
    int between(int least, int most) { return least + below(most - least + 1); }
    bool chance(int percent) { return below(100) < percent; }
    QString oneOf(const QStringList &choices) { return choices.at(below(choices.size())); }
    QString node() { return QStringLiteral("node%1").arg(between(1, 2)); }
    QString resource() { return QStringLiteral("r%1").arg(between(1, 2)); }
    int guest() { return between(100, 103); }

private:
    std::mt19937_64 m_random;
};
} // namespace Histories
