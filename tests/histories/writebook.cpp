// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/histories/writebook.h"

namespace Histories
{
void WriteBook::record(const std::string &volume, int node, Mark before, Mark after)
{
    if (!m_positions.contains(before)) {
        m_positions[before] = {.branch = m_branches.size()};
        m_branches.push_back({.volume = volume, .tip = before});
    }
    std::size_t branch = m_positions.at(before).branch;
    if (m_branches[branch].tip != before) {
        branch = m_branches.size();
        m_branches.push_back({.volume = volume, .base = before});
    }
    m_branches[branch].tip = after;
    m_branches[branch].node = node;
    m_positions.emplace(after, Position{branch, m_positions.size(), node});
}

bool WriteBook::includes(Mark content, Mark write) const
{
    if (content == write)
        return true;
    const auto wanted = m_positions.find(write);
    auto position = m_positions.find(content);
    while (wanted != m_positions.end() && position != m_positions.end()) {
        if (position->second.branch == wanted->second.branch)
            return position->second.sequence >= wanted->second.sequence;
        const std::optional<Mark> &base = m_branches[position->second.branch].base;
        position = base ? m_positions.find(*base) : m_positions.end();
    }
    return false;
}

int WriteBook::writerOf(Mark write) const
{
    const auto position = m_positions.find(write);
    return position == m_positions.end() ? 0 : position->second.node;
}
} // namespace Histories
