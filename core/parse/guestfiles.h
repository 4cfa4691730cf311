// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/facts/storage.h"
#include "core/model/facts/vm.h"
#include "core/parse/cursor.h"

#include <QByteArrayView>
#include <QMap>

// Parsers for the facts about a guest and its target node that a migration depends on.
namespace Core
{
bool isDrive(QByteArrayView key); // a QEMU drive key, such as "virtio0"
// Applies one "KEY: VALUE" of a guest's file. Ignores settings that do not affect migration or that
// Proxmox VE could not read either. `line` is the 1-based line number in the output, or 0 to record
// no line.
void takeSetting(GuestSettings &guest, const KeyValue &pair, int line);
// `qm config ID`, or the file itself (Proxmox VE 3 to 9). Stops at the first snapshot section,
// whose copies of the settings do not count.
Expected<GuestSettings> parseGuestSettings(QByteArrayView text);

// /proc/meminfo followed by /proc/cpuinfo. "kB" means KiB. Uses MemAvailable if present, else
// MemFree, Buffers and Cached. Fails with ParseFailed if MemFree is missing.
Expected<Capacity> parseCapacity(QByteArrayView text);

// The IP address of each guest. Matches the network cards in the guests' files ("100.conf:net0:
// virtio=MAC,bridge=..." from grep -H) against the node's /proc/net/arp; the lines may be in any
// order. A guest that the node has never contacted is missing.
QMap<int, QString> parseGuestAddresses(QByteArrayView text);
} // namespace Core
