#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Prints "volume MOUNT USED FREE rw|ro" for / and /var, "raid NAME MEMBERS" for each mdadm array,
# "thin DEVICE DATA METADATA" for each active thin pool, "mount TYPE SERVER FOLDER" for each network mount,
# "multipath NAME" for each such device, and "linstor VERSION" if that plugin is installed.
# The figures are rounded, so that they rarely change.
# Inputs: root
if [ -e "$root/usr/share/perl5/PVE/Storage/Custom/LINSTORPlugin.pm" ]; then
  dpkg-query -W -f 'linstor ${Version}\n' linstor-proxmox 2>/dev/null
fi
# Without --noflush, the kernel commits the pool's metadata first, and waits for its disk.
if [ -d "$root/sys/module/dm_thin_pool" ]; then
  dmsetup status --noflush --target thin-pool 2>/dev/null | awk '
function used(blocks, count) {
  split(blocks, count, "/")
  percent = int(100 * count[1] / count[2])
  return percent < 90 ? 0 : percent
}
$4 == "thin-pool" && $7 ~ /^[0-9]+\/[1-9]/ { print "thin " substr($1, 1, length($1) - 1) " " used($7) " " used($6) }'
fi
if [ -d "$root/sys/module/dm_multipath" ]; then
  for device in "$root"/sys/block/dm-*/dm; do
    { read -r uuid <"$device/uuid" && read -r name <"$device/name"; } 2>/dev/null || continue
    case $uuid in mpath-*) echo "multipath $name" ;; esac
  done
fi
export root
df -P -T -k "$root/" "$root/var" 2>/dev/null | awk '
function server(source) {
  if (match($4, /,addr=[^,]+/)) return substr($4, RSTART + 6, RLENGTH - 6)
  sub(/^\/\/|^[^@:]*@/, "", source)
  sub(/[:\/,].*/, "", source)
  return source ~ /^[A-Za-z0-9]/ && $3 != "fuse.ceph-fuse" ? source : "-"
}
BEGIN {
  file = ENVIRON["root"] "/proc/mounts"
  while ((getline <file) > 0) {
    isReadOnly[$2] = ("," $4 ",") ~ /,(emergency_)?ro,/
    if ($3 ~ /^(nfs4?|cifs|smb3|ceph|fuse[.](sshfs|glusterfs|ceph-fuse))$/) print "mount " $3 " " server($1) " " $2
  }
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
