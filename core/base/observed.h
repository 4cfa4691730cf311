// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"

#include <QMap>

#include <optional>
#include <variant>

namespace Core
{
// The source of a fact: this workstation (over its own SSH or IPMI connection), or the machine
// whose tool reported it.
struct Workstation {
    friend bool operator==(Workstation, Workstation) { return true; }
    friend bool operator<(Workstation, Workstation) { return false; }
};
using Observer = std::variant<Workstation, NodeName>;

// Locates a fact in the last output of a machine's probe. Lines count from 1; 0 means all of it.
struct EvidenceRef {
    NodeName machine;
    ProbeId probe;
    int firstLine = 0;
    int lastLine = 0;
    friend bool operator==(const EvidenceRef &, const EvidenceRef &) = default;
};

// A fact with its source. With neither value nor error it is unknown: never queried or never
// answered. With both, the value is the last known one and the error says why it is not current.
// Equality ignores time: the snapshot store keeps the ages, so that unchanged output does not
// change the snapshot.
template <typename T> struct Observed {
    std::optional<T> value;
    std::optional<Error> error;
    EvidenceRef evidence;
    bool known() const { return value.has_value() && !error.has_value(); }
    friend bool operator==(const Observed &, const Observed &) = default;
};

// A fact that several observers can report is stored per observer and never merged.
template <typename T> using Views = QMap<Observer, Observed<T>>;
} // namespace Core
