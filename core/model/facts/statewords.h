// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <algorithm>
#include <array>

namespace Core
{
// A tool's names for the values of an enum, in enum order; "" for a value that has no name.
// Specialised beside each enum.
template <typename State> inline constexpr auto enumWords = std::array<const char *, 0>();

// The tool's own name for the state, never translated.
template <typename State, size_t size = enumWords<State>.size()> QString word(State state)
{
    static_assert(size > 0, "this enum has no words");
    return size_t(state) < size ? QString::fromLatin1(enumWords<State>[size_t(state)]) : QString();
}

// Returns the first value, Unknown, for an unrecognized name.
template <typename State> State stateFromName(QAnyStringView word)
{
    for (size_t index = 0; index < enumWords<State>.size(); ++index) {
        if (word == QLatin1StringView(enumWords<State>[index]))
            return State(index);
    }
    return State();
}

// An entry in a table that names only some states, or uses one name for several.
template <typename State> struct StateWord {
    State state;
    const char *word;
};
template <typename State> StateWord(State, const char *) -> StateWord<State>;

// Returns an empty string if the table has no entry.
template <typename State, size_t size>
QString stateNameIn(const std::array<StateWord<State>, size> &table, State state)
{
    const auto found = std::ranges::find(table, state, &StateWord<State>::state);
    return found == table.end() ? QString() : QString::fromLatin1(found->word);
}
} // namespace Core
