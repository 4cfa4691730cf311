#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Functions about the disks of ZFS pools. None of them opens a disk.
#
# Inputs: root
root_pool() { awk '$2 == "/" && $3 == "zfs" { sub(/\/.*/, "", $1); print $1 }' "$root/proc/mounts" 2>/dev/null; }

# Reads `zpool status -LP POOL`. Caches and spares come after the members. ZFS still uses a DEGRADED disk.
working_members() { awk '/^\t(cache|spares)/ { exit } $1 ~ /^\/dev\// && $2 ~ /^(ONLINE|DEGRADED)$/ { print $1 }'; }

# disk_of NAME: the disk that has this partition, or NAME itself.
disk_of() {
  for found in "$root"/sys/block/*/"$1"; do
    [ ! -e "$found" ] || set -- "${found%/*}"
  done
  echo "${1##*/}"
}

# The partitions that proxmox-boot-tool keeps up to date.
boot_partitions() {
  while read -r uuid; do
    ! link=$(readlink "$root/dev/disk/by-uuid/$uuid") || echo "${link##*/}"
  done 2>/dev/null <"$root/etc/kernel/proxmox-boot-uuids"
}
