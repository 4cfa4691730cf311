#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Part of the setup survey: the disks of a node, and the uses that the kernel and udev know of. No disk is opened,
# so a disk without a use still requires probe-disk.sh.
# shellcheck disable=SC2010,SC2012 # the kernel names the files in sysfs
required lsblk -dnrb -o NAME,TYPE,SIZE | while read -r name type size; do
  case $type:$name in disk:drbd* | disk:zram* | disk:zd*) continue;; disk:*) ;; *) continue;; esac
  block=/sys/class/block/$name
  properties=$(udevadm info --query=property --name="/dev/$name")
  property() { echo "$properties" | sed -n "s/^$1=//p"; }
  used() { sed -n "s|^..*|disk-listed-use $name $1 &|p"; }
  fact disk-listed "$name $size"
  fact disk-listed-serial "$name $({ property ID_SERIAL_SHORT; cat "$block/serial" "$block/device/serial"; } | head -n 1)"
  [ -e "$block/size" ] || echo sysfs | used unchecked
  [ "$(cat "$block/ro")" != 1 ] || fact disk-listed-use "$name read-only"
  awk -v disk="/dev/$name" '$1 == disk { print $2 }' /proc/mounts | used mount
  property ID_FS_TYPE | used signature
  ls "$block" | grep "^$name" | used partition
  ls "$block/holders" | used holder
done
