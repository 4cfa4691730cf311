// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/facts/storage.h"

#include <QByteArrayView>

namespace Core
{
// Parses the probe's "FILE:LINE" lines, as grep -H prints them. From storage.cfg (pve-storage of
// Proxmox VE 3 to 9) it reads the headings "TYPE: ID" and their "vgname", "shared", "nodes" and
// "disable". From the guests' files it reads drives, network cards, settings that affect migration,
// and snapshot sections, of which only the volumes count. An empty CD drive is not a disk. The
// node's own drive ("cdrom") counts as a device, and also among a snapshot's volumes.
Expected<GuestStorage> parseGuestStorage(QByteArrayView text);
} // namespace Core
