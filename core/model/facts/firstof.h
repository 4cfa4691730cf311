// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <functional>

// These are plain loops, because std::ranges::find_if takes 60 ms to compile at each of their
// hundreds of uses.
namespace Core
{
// Returns the first element that passes the test, or null. The list must outlive the result.
template <typename List, typename Test>
auto firstOf(List &all, Test test) -> decltype(&*all.begin())
{
    for (auto &item : all) {
        if (std::invoke(test, item))
            return &item;
    }
    return nullptr;
}

// Returns the first element whose field equals `value`: firstWith(config.nodes,
// &ConfiguredNode::name, name).
template <typename List, typename Field, typename Value>
auto firstWith(List &all, Field field, const Value &value) -> decltype(&*all.begin())
{
    for (auto &item : all) {
        if (std::invoke(field, item) == value)
            return &item;
    }
    return nullptr;
}
} // namespace Core
