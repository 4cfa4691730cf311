#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Runs in /etc/pve. Prints the storage of each guest's disks, and the other settings that decide
# whether a guest can move. A cluster without storage.cfg has only the local folder.
# Of the other settings of a storage or a job only the key is printed, because a value may be a password.
set --
for f in storage.cfg replication.cfg; do [ -e $f ] && set -- "$@" $f; done
if [ $# -gt 0 ]; then
 keys='vgname|pool|path|base|controller|server|portals?|monhost|content|nodes|target|schedule|remove_job|shared|disable'
 grep -H -o -E "^[a-z][a-z0-9_-]*:.*|^[[:blank:]]+(($keys)[[:blank:]].*|comment binome-[a-z]+\$|[A-Za-z0-9_.-]+)" "$@"
 [ $? -lt 2 ] || exit 1
fi
# The hardware address of each server that the node uses shows whether it is a guest.
set --
for f in storage.cfg corosync.conf ../../proc/mounts; do [ -r $f ] && set -- "$@" $f; done
[ ! -r ../../proc/net/arp ] || awk '
FILENAME !~ /arp$/ { for (n = split($0, words, /[^0-9.]+/); n > 0; n--) isUsed[words[n]] = 1; next }
$1 in isUsed && $3 != "0x0" { print "arp:" $1 " " $4 }' "$@" ../../proc/net/arp | sort -u
set --
for f in nodes/*/qemu-server/*.conf nodes/*/lxc/*.conf; do [ -f "$f" ] && set -- "$@" "$f"; done
[ $# -gt 0 ] || exit 0
grep -H -E '^((ide|sata|scsi|virtio|efidisk|tpmstate|hostpci|usb|serial|parallel|unused|net|ipconfig|mp)[0-9]+:|rootfs:|(memory|cpu|delete|lock|ivshmem|vmstate|name|hostname|template):|\[)' -- "$@"
[ $? -lt 2 ]
