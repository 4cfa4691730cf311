#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Defines describeVolume RESOURCE[/VOLUME], which prints the state of a DRBD volume and its disk.
# It follows survey-queries.sh.
# While a resource is down, "drbdadm dstate" prints the state that is stored in its metadata.
kernelName() { basename "$(readlink -f "$1")"; }
describeAttached() {
  block=/sys/class/block/$(kernelName "$backing")
  echo "sectors $(cat "/sys/block/drbd$minor/size")"
  echo "backing-sectors $(cat "$block/size")"
  echo "disk-sector-size $(blockdev --getss "$backing")"
  if grep -qs ^LVM- "$block/dm/uuid"; then echo "kind volume"
  elif [ -e "$block/partition" ]; then echo "kind partition"
  elif [ -e "$block/device" ]; then echo "kind disk"; fi
  # A disk that cannot be read may hold LVM, and a needless filter does no harm.
  ! { timeout 10 dd if="$backing" bs=4096 count=1 iflag=direct || echo LABELONE; } | grep -q LABELONE \
    || echo "holds-lvm yes"
}
describeDetached() {
  if ! timeout 10 dd if="$backing" of=/dev/null bs=4096 count=1 iflag=direct; then
    echo "missing yes"; return
  fi
  probeDisk "$backing"
}
describeVolume() {
  resource=${1%/*} disks=
  connection=$(required drbdadm cstate "$resource" | grep -vx Unconfigured | head -n 1)
  [ -z "$connection" ] || disks=$(required drbdadm dstate "$1")
  printf 'target %s\nconnection %s\ndisks %s\n' "$1" "$connection" "$disks"
  [ ! -e "$BINOME_ROOT/var/lib/linstor.d/$resource.res" ] || echo "linstor yes"
  [ "$disks" != UpToDate/UpToDate ] || return 0
  backing=$(drbdadm sh-ll-dev "$1") minor=$(drbdadm sh-minor "$1")
  printf 'backing %s\nminor %s\nmetadata %s\n' "$backing" "$minor" "$(drbdadm sh-md-idx "$1")"
  echo "role $(required drbdadm role "$resource" | head -n 1)"
  echo "generation $(timeout 20 drbdadm get-gi "$1" </dev/null | head -n 1)"
  required drbdadm status "$resource" | sed -n 's/.*replication:.*Sync.*/resync yes/p'
  case $disks in '' | Diskless* | Failed*) describeDetached;; *) describeAttached;; esac
}
