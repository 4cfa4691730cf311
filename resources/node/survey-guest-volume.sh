#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Part of the setup survey: the volume and DRBD resource of a guest on Debian.
# The output of "drbdadm dump" has the shared secrets, so only numbers are taken from it.
#
# shellcheck disable=SC2012 # the kernel names the files in sysfs
# Inputs: group guest resourceFile
for program in drbdadm lvcreate virsh libvirtd qemu-system-x86_64 qemu-img; do
  ! command -v $program >/dev/null || fact program $program
done
fact drbd-version "$(cat /sys/module/drbd/version || modinfo -F version drbd)"
holds drbd-service test -L /etc/systemd/system/multi-user.target.wants/drbd.service
if command -v lvcreate >/dev/null; then
  lvmconfig devices/global_filter | grep -qF 'r|^/dev/drbd|' || encoded lvm-conf cat /etc/lvm/lvm.conf
fi
# lvmRow COMMAND FIELDS NAME. LVM exits with 5 both for a fault and for a name that it does not know.
lvmRow() {
  { errors=$(required "$1" --noheadings --units b --nosuffix -o "$2" "$3" 2>&1 >&3); } 3>&1 ||
    case $?$errors in 127* | *'" not found'* | *'Failed to find logical volume'*) ;; *) abandon failed "$1 $3";; esac
}
groupRow=$(lvmRow vgs vg_free,vg_tags "$group")
echo "$groupRow" | { read -r free tags; fact group-free "$free"; fact group-tags "$tags"; }
lvmRow lvs lv_size,lv_tags "$group/$guest" |
  { read -r size tags; fact volume-size "$size"; fact volume-tags "$tags"; }
fact volume-type "$(blkid -p -o value -s TYPE "/dev/$group/$guest")"
# DRBD writes past the page cache of its backing device, so the read must bypass it too.
dd if="/dev/$group/$guest" bs=1M count=1 iflag=direct status=none | holds volume-blank cmp -n 1048576 - /dev/zero
if [ -e "$resourceFile" ]; then
  fact resource-file "$(checksum <"$resourceFile")"
  holds resource-ours grep -F "disk /dev/$group/$guest;" "$resourceFile"
  holds two-primaries grep allow-two-primaries "$resourceFile"
  fact drbd-device "$(drbdadm sh-dev "$guest")"
  fact drbd-connection "$(required drbdadm cstate "$guest")"
  fact drbd-disks "$(required drbdadm dstate "$guest")"
  fact drbd-role "$(required drbdadm role "$guest")"
else
  drbdadm sh-resources | tr ' ' '\n' | sed 's/^/used-name /'
  drbdadm dump all | sed -n 's/.* minor \([0-9]*\);.*/used-minor \1/p; s/.*address .*:\([0-9]*\);.*/used-port \1/p'
  ls /sys/block | sed -n 's/^drbd/used-minor /p'
  ss -Hltn | awk '{ sub(/.*:/, "", $4); print "used-port", $4 }'
fi
