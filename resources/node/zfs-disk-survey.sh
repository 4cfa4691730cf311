#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Usage: zfs-disk-survey.sh POOL WANTED MARK
# Describes a pool, the layout of its working disks, and the disks that could join it; see
# core/stack/pve/zfsdisksurvey.h. Changes nothing. Requires zfs-members.sh and probeDisk.
#
# A failed disk can hang whoever opens it. So a disk with partitions is probed only if its serial
# number or path is WANTED, or if the GUID of its partition table starts with MARK.
pool=$1 wanted=$2 mark=$3 root=$BINOME_ROOT
! grep -qs SUSPENDED "$root"/proc/spl/kstat/zfs/*/state || { echo "a pool is suspended" >&2; exit 1; }
guids=$(zpool status -g "$pool") && paths=$(zpool status -LP "$pool") || exit
exec 2>/dev/null

printf '%s\n' "$guids" "$paths" | awk '
/^config:/ { ++listing; line = 0; inConfig = 1; next }
/^errors:/ { inConfig = 0 }
!inConfig || !NF || $1 == "NAME" { next }
listing == 1 { guid[++line] = $1; next }
{
  match($0, /^\t */)
  printf "vdev %d %s %s %s %s\n", (RLENGTH - 1) / 2, guid[++line], (NF > 1 ? $2 : "-"), ($3 "/" $4 "/" $5), $1
}'

[ "$(root_pool)" != "$pool" ] || echo "root-pool yes"
members=
for path in $(printf '%s\n' "$paths" | working_members); do
  disk=$(disk_of "${path##*/}")
  block=$root/sys/block/$disk
  read -r sectors <"$block/size" || continue
  numbers='' number=0 end=0 boot=0
  for partition in "$block/$disk"*; do
    { read -r its <"$partition/partition" && read -r start <"$partition/start" && read -r size <"$partition/size"; } || continue
    numbers="$numbers$its,"
    [ "${partition##*/}" != "${path##*/}" ] || number=$its
    [ $((start + size)) -le "$end" ] || end=$((start + size))
    ! boot_partitions | grep -qxF "${partition##*/}" || boot=$its
  done
  # ZFS itself creates the partitions 1 and 9 on a whole disk. A backup table needs at most 48 sectors.
  [ "$numbers" != 1,9, ] || number=0
  [ "$number" = 0 ] || [ $((end + 48)) -ge "$sectors" ] || sectors=$((end + 48))
  members="$members $disk "
  echo "member $path /dev/$disk $number $boot $sectors $(cat "$block/queue/logical_block_size")"
done

for block in "$root"/sys/block/*; do
  disk=${block##*/}
  [ -e "$block/device" ] || continue
  case $disk in sr* | fd*) continue ;; esac
  properties=$(udevadm info --query=property --name="/dev/$disk")
  table=$(printf '%s\n' "$properties" | sed -n 's/^ID_PART_TABLE_UUID=//p')
  set -- "$block/$disk"*
  if [ ! -e "$1" ] || [ "${table#"$mark"}" != "$table" ] || [ "$(readlink -f "$wanted")" = "/dev/$disk" ] ||
    { [ -n "$wanted" ] && printf '%s\n' "$properties" | grep -qxF -e "ID_SERIAL_SHORT=$wanted" -e "ID_SERIAL=$wanted"; }; then
    printf 'candidate /dev/%s\ntable %s\n' "$disk" "$table"
    [ "$(readlink -f "$wanted")" != "/dev/$disk" ] || echo "wanted yes"
    case $members in *" $disk "*) echo "in-pool yes" ;; esac
    (probeDisk "/dev/$disk")
  fi
done
echo "surveyed yes"
