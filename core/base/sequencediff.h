// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <functional>
#include <vector>

namespace Core
{
// The same element in two sequences: its index in each.
struct Match {
    int a = 0;
    int b = 0;
    friend bool operator==(const Match &, const Match &) = default;
};

// Returns a common subsequence of two sequences of lengths `a` and `b`. It is the longest one
// unless they differ in more than 2,000 places. `same` compares an element of each.
std::vector<Match> commonSequence(int a, int b, const std::function<bool(int, int)> &same);
template <typename List> std::vector<Match> commonSequence(const List &a, const List &b)
{
    return commonSequence(int(a.size()), int(b.size()),
                          [&](int i, int j) { return a.begin()[i] == b.begin()[j]; });
}
} // namespace Core
