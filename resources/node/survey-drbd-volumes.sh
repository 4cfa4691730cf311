#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Part of the setup survey: every DRBD volume, and the replacement disk $newDisk if there is one.
# The output of "drbdadm dump" and the resource files contain the shared secrets.
#
# shellcheck disable=SC2016 # $1 belongs to Perl
# Inputs: disks block disk
isOnNewDisk() {
  [ -b "$1" ] || return
  own=$(kernelName "$1") new=/sys/class/block/$(kernelName "$newDisk")
  [ "$own" = "${new##*/}" ] || [ -e "$new/$own" ] || [ -e "$new/holders/$own" ]
}
describeWithFile() {
  describeVolume "$1"
  [ ! -b "$newDisk" ] || holds on-new-disk isOnNewDisk "$(drbdadm sh-ll-dev "$1")"
  [ "$disks" != UpToDate/UpToDate ] || return 0
  grep -lsE "^[[:space:]]*resource[[:space:]]+\"?$resource\"?([[:space:]{]|\$)" \
    /etc/drbd.conf /etc/drbd.d/*.res | while read -r file; do
    echo "file $(readlink -f "$file")"
    encoded file-text perl -0777 -pe 's/(shared-secret\s+)("(\\.|[^"\\])*"|[^\s;]+)/$1"***"/g' "$file"
  done
  ! pidof pacemakerd >/dev/null || queryCib cibadmin --query --xpath \
    "//primitive[.//nvpair[@name='drbd_resource' and @value='$resource']]" |
    sed -n 's/.*<primitive\( [^>]*\)\? id="\([^"]*\)".*/pacemaker \2/p'
}
describeNewDisk() {
  probeDisk "$newDisk"
  for part in "$block/$name"*; do
    [ -e "$part/partition" ] || continue
    label=$(blkid -p -o value -s PART_ENTRY_NAME "/dev/${part##*/}")
    case $label in binome-*) ;; *) continue;; esac
    echo "partition $(cat "$part/partition") $label"
    probeDisk "/dev/${part##*/}" | grep '^disk-use' | grep -qv ' file /etc/drbd' &&
      echo "used-partition $label"
  done
  echo "group $(required pvs --noheadings -o vg_name "$disk")"
}
volumeFacts=$(for resource in $(drbdResources); do
  targets=$(drbdadm dump "$resource" | sed -n "s|^ *volume \([0-9]*\) {|$resource/\1|p" | sort -u)
  for target in ${targets:-$resource}; do encoded drbd-volume describeWithFile "$target"; done
done)
required pvs --noheadings -o pv_name,vg_name | while read -r member name; do
  [ -z "$name" ] || echo "lvm-sector-size $name $(blockdev --getss "$member")"
done
! command -v lvcreate >/dev/null || grep -q . /etc/lvm/lvm.conf || fact lvm-conf-unread yes
if [ -n "$volumeFacts" ]; then
  echo "$volumeFacts"
  holds has-parted command -v parted
  encoded current-lvm-conf cat /etc/lvm/lvm.conf
  required vgs --noheadings --units b --nosuffix -o vg_name,vg_free | sed 's/^/lvm-group /'
  required lvs --noheadings --separator / -o vg_name,lv_name | sed 's/^/lvm-volume /'
  [ -z "$newDisk" ] || encoded new-disk describeNewDisk
fi
