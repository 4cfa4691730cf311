// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/message.h"

#include <QStringList>

namespace Core
{
// The guests that are out of service while a node is lost.
struct Outage {
    QStringList underHa;
    QStringList withoutHa;
    QStringList suspended; // on the survivor, by DRBD
    QStringList neverSeen; // outside HA, on a lost node that this console has never read

    QStringList down() const { return underHa + withoutHa + suspended; }
    Message outsideHaText() const; // the guests that no failover brings back; may be empty

    friend bool operator==(const Outage &, const Outage &) = default;
};
} // namespace Core
