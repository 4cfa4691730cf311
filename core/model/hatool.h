// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/command.h"
#include "core/base/message.h"
#include "core/base/names.h"

namespace Core
{
// What an HA manager is told of a guest that it runs.
enum class ServiceOrder : quint8 { Enable, Disable, Relocate, Migrate, Restart, Freeze, Thaw };

// What its tool says of an order that it was given.
struct OrderAnswer {
    bool done = false;
    Message words; // why not; else what is left to know of it, or empty
};

// The tool by which an HA manager takes orders and waits for their end, so that what is planned
// alike on every kind of cluster can give them: a live migration, the repair of a split brain.
// Pure.
class HaTool
{
public:
    virtual ~HaTool() = default;
    // `to`: empty where the manager chooses, or nothing moves.
    virtual Command command(ServiceOrder order, int vmid, const NodeName &to,
                            std::chrono::seconds time) const = 0;
    virtual OrderAnswer answer(const CommandOutput &output) const = 0;
    // What the words of a command told it; none: it is no order.
    virtual std::optional<ServiceOrder> orderIn(const QStringList &words) const = 0;
};
} // namespace Core
