// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace Core
{
// The SMART self-assessment of a node's disks.
struct SmartStatus {
    QStringList failingDisks; // "sda"
    QStringList unresponsiveDisks = {}; // smartctl timed out
    friend bool operator==(const SmartStatus &, const SmartStatus &) = default;
};
} // namespace Core
