#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Identifies the disk $device and lists everything that uses it. Requires disk-users.sh.
# Sets $disk to the device node and $block to its folder in sysfs.
#
# Reads the first and last MiB and 400 samples in between. The exclusive open fails if the kernel has
# the device in use, even in another mount namespace, but not if a process or a loop device has.
#
# shellcheck disable=SC2010,SC2012 # the kernel names the files in sysfs
# Inputs: root device
disk=$(readlink -f "$root$device")
name=${disk##*/}
block=$root/sys/class/block/$name
if [ -e "$disk" ] && [ -e "$block/size" ]; then
  stable=/dev/$name
  names=$stable
  for link in "$root"/dev/disk/by-*/*; do
    [ "$(readlink -f "$link")" = "$disk" ] || continue
    names="$names ${link#"$root"}"
    case $stable$link in /dev/"$name"*/by-id/*) stable=${link#"$root"};; esac
  done
  property() { udevadm info --query=property --name="$disk" | sed -n "s/^$1=//p"; }
  echo "disk-device $stable"
  echo "disk-sectors $(cat "$block/size")"
  queue=$block/queue
  [ ! -e "$block/partition" ] || queue=$block/../queue
  echo "disk-sector-size $(cat "$queue/logical_block_size")"
  echo "disk-serial $({ property ID_SERIAL_SHORT; cat "$block/serial" "$block/device/serial"; } | head -n 1)"
  echo "disk-wwn $(property ID_WWN_WITH_EXTENSION)"
  echo "disk-model $(head -n 1 "$block/device/model")"
  used() { sed -n "s|^..*|disk-use $1 &|p"; }
  [ "$(cat "$block/ro")" = 0 ] || echo "disk-use read-only"
  ls "$block" | grep "^$name" | used partition
  ls "$block/holders" | used holder
  awk -v disk="/dev/$name" '$1 == disk { print $2 }' "$root/proc/mounts" | used mount
  awk -v disk="/dev/$name" '$1 == disk { print "swap" }' "$root/proc/swaps" | used mount
  for loop in "$root"/sys/block/loop*; do
    ! read -r file <"$loop/loop/backing_file" || [ "$file" != "/dev/$name" ] || echo "${loop##*/}"
  done | used holder
  users=$(diskUsers "$root/proc" "$disk") || echo "disk-use unchecked procfs"
  echo "$users" | cut -d ' ' -f 3- | used process
  signatures=$(wipefs -n -p "$disk") || echo "disk-use unchecked wipefs"
  echo "$signatures" | grep -v '^#' | awk -F , '{ print $NF }' | sort -u | used signature
  for alias in $names; do echo "$alias"; done | {
    grep -rlswF -f - "$root/etc/fstab" "$root/etc/crypttab" "$root/etc/drbd.conf" "$root/etc/drbd.d" \
      "$root/etc/libvirt/qemu" "$root/etc/binome/guests" "$root/etc/tgt" "$root"/etc/pve/nodes/*/*/*.conf
  } | used file
  if command -v pvs >/dev/null; then
    members=$(pvs --noheadings -o pv_name) || echo "disk-use unchecked pvs"
    echo "$members" | grep -wF "/dev/$name" | used lvm
  fi
  if grep -qs SUSPENDED "$root"/proc/spl/kstat/zfs/*/state; then
    echo "disk-use unchecked zpool"
  elif command -v zpool >/dev/null; then
    # zpool also fails without its module, and has had -L and -P only since 0.6.5.
    members=$(zpool status -LP || zpool status) || [ ! -e "$root/sys/module/zfs" ] || echo "disk-use unchecked zpool"
    echo "$members" | grep -owE "(/dev/)?$name" | used zfs
  fi
  perl -MFcntl -e 'my ($path, $size) = ($ARGV[0], $ARGV[1] * 512);
    sysopen(my $disk, $path, O_RDONLY | O_EXCL) or do { print "disk-use busy\n"; exit };
    my @samples = ([0, 1048576], [$size > 1048576 ? $size - 1048576 : 0, 1048576],
      map { [int($size / 400 * $_ / 4096) * 4096, 16384] } 1 .. 399);
    for (@samples) {
      sysseek($disk, $$_[0], 0) && sysread($disk, my $data, $$_[1]) or exit 1;
      if ($data =~ /[^\0]/) { print "disk-use data ", $$_[0] + $-[0], "\n"; exit }
    }' "$disk" "$(cat "$block/size")" || echo "disk-use unchecked perl"
  echo "disk-probed yes"
fi
