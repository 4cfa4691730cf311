// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <algorithm>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

namespace Core
{
// Finds the first entry with a guest's id in a list, which must outlive the index. A search of the
// list for each of a thousand guests would take milliseconds.
template <typename Entry> class GuestIndex
{
public:
    GuestIndex() = default;
    // With `only`, the other guests are left out, so that a single lookup costs no more than a
    // search.
    template <typename List, typename IdOf>
    GuestIndex(const List &entries, IdOf idOf, std::optional<int> only = std::nullopt)
    {
        for (const Entry &entry : entries) {
            if (const int id = std::invoke(idOf, entry); !only || id == *only)
                m_sorted.emplace_back(id, &entry);
        }
        if (!std::is_sorted(m_sorted.begin(), m_sorted.end()))
            std::sort(m_sorted.begin(), m_sorted.end()); // equal ids stay in the order of the list
    }

    const Entry *find(int id) const // null if it is not listed
    {
        const auto found = std::ranges::lower_bound(m_sorted, id, {}, &Place::first);
        return found != m_sorted.end() && found->first == id ? found->second : nullptr;
    }

private:
    using Place = std::pair<int, const Entry *>;
    std::vector<Place> m_sorted;
};
} // namespace Core
