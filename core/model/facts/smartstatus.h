// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"
#include "core/model/facts/statewords.h"

#include <QStringList>

namespace Core
{
enum class SmartState : quint8 { Unknown, Passed, Failing, Unresponsive, Asleep, NoTool, Missing };
template <>
inline constexpr auto enumWords<SmartState> = std::array{
    "unknown", "passed", "failing", "unresponsive", "asleep", "no-tool", "missing"};

struct SmartDisk {
    QString name; // "sda", or "bus/0:megaraid,1" behind a controller
    SmartState state = SmartState::Unknown;
    QString serial = {}; // empty if the disk did not report it
    Bytes size = {}; // 0 if unknown
    friend bool operator==(const SmartDisk &, const SmartDisk &) = default;
};

// The SMART self-assessment of a node's disks.
struct SmartStatus {
    QList<SmartDisk> disks;
    QStringList arrays = {}; // the volumes of a hardware RAID controller: "sda"
    friend bool operator==(const SmartStatus &, const SmartStatus &) = default;
};
} // namespace Core
