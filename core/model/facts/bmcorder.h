// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"

namespace Core
{
// BMC commands that have no target power state.
enum class BmcOperation : quint8 {
    Reset, // a hard reset, without cutting the power
    SoftOff, // asks the operating system to shut down, like the power button
    Identify, // lights the chassis LED for 15 seconds
};

// A BMC and the route to it.
struct BmcRoute {
    NodeName of;
    // The node that relays the query; empty for a direct query from this workstation.
    NodeName through;
    bool isRedfish = false; // according to the profile; only for the previews of steps
    BmcRoute() = default;
    BmcRoute(NodeName machine, NodeName by = {}) // NOLINT(google-explicit-constructor)
        : of(std::move(machine)), through(std::move(by))
    {
    }
    friend bool operator==(const BmcRoute &, const BmcRoute &) = default;
};
} // namespace Core
