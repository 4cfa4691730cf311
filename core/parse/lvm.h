// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/facts/machine.h"

#include <QByteArrayView>

// Parsers for LVM's reports. LVM 2.02.95 (Proxmox VE 3) has no JSON output, so the probes list the
// fields, with --noheadings --nosuffix --units b --separator '|'. That release prints warnings to
// stderr.
namespace Core
{
// vgs -o vg_name,vg_size,vg_free,vg_attr,vg_seqno. Empty output means no volume group.
Expected<VolumeGroups> parseVgs(QByteArrayView text);
// pvs -o pv_name,vg_name,pv_size,pv_free,pv_attr. The group is empty for an unassigned volume.
Expected<PhysicalVolumes> parsePvs(QByteArrayView text);
// lvs -o lv_name,vg_name,lv_size,lv_attr,vg_seqno. The last column is ignored; it gives all three
// reports five columns.
Expected<LogicalVolumes> parseLvs(QByteArrayView text);
} // namespace Core
