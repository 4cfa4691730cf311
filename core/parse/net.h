// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/facts/machine.h"

#include <QByteArrayView>

// Parsers for a machine's network interfaces and uptime, as the kernel reports them.
namespace Core
{
// The output of the interfaces probe. Each folder of /sys/class/net has a line "if NAME CARRIER
// SPEED RXBYTES TXBYTES", with "-" for a value that the kernel does not provide. For a bond, "bond
// NAME MODE BRIDGE..." follows. The output of `ip -o addr` comes last, if `ip` is installed.
Expected<NetInterfaces> parseNet(QByteArrayView text);

// /proc/uptime: seconds with two decimals, then the idle time.
Expected<Uptime> parseUptime(QByteArrayView text);
} // namespace Core
