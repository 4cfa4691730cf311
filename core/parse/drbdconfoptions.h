// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/parse/drbdconfgrammar.h"

namespace Core::DrbdConfGrammar
{
enum class OptionKind : quint8 {
    Value,
    Flag, // alone, or with "yes" or "no"
    List, // any number of words
};

// Returns nullopt if no release of drbdadm accepts the option in that section.
std::optional<OptionKind> optionKindIn(Place place, const QString &word);
QString sectionName(Place place); // "net"
} // namespace Core::DrbdConfGrammar
