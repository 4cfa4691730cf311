#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Prints "volume MOUNT USED FREE rw|ro" for / and /var, "raid NAME MEMBERS" for each mdadm array, and
# "linstor VERSION" if that plugin is installed. The figures are rounded, so that they rarely change.
# Inputs: root
if [ -e "$root/usr/share/perl5/PVE/Storage/Custom/LINSTORPlugin.pm" ]; then
  dpkg-query -W -f 'linstor ${Version}\n' linstor-proxmox 2>/dev/null
fi
export root
df -P -T -k "$root/" "$root/var" 2>/dev/null | awk '
BEGIN {
  file = ENVIRON["root"] "/proc/mounts"
  while ((getline <file) > 0) isReadOnly[$2] = ("," $4 ",") ~ /,(emergency_)?ro,/
  file = ENVIRON["root"] "/proc/mdstat"
  while ((getline <file) > 0) {
    if ($2 == ":") array = $1
    if ($NF ~ /^\[[U_]+\]$/) print "raid " array " " substr($NF, 2, length($NF) - 2)
  }
}
NR > 1 && NF > 6 && !seen[$NF]++ {
  used = $(NF - 1) + 0
  free = int($(NF - 2) / 32768) * 32
  print "volume " $NF " " (used < 90 ? 0 : used) " " (free > 4096 ? 4096 : free) " " (isReadOnly[$NF] ? "ro" : "rw")
}
END { if (NR < 2) { print "df reports no file system" | "cat >&2"; exit 1 } }'
