#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Runs in /etc/pve. Prints the storage of each guest's disks, and the other settings that decide
# whether a guest can move. A cluster without storage.cfg has only the local folder.
set --
for f in storage.cfg replication.cfg; do [ -e $f ] && set -- "$@" $f; done
if [ $# -gt 0 ]; then
 grep -H -E '^([a-z]+:|[[:blank:]]+((vgname|pool|controller|server|portal|content|nodes|target|schedule|remove_job)[[:blank:]]|comment binome-[a-z]+$|(shared|disable)([[:blank:]]|$)))' "$@"
 [ $? -lt 2 ] || exit 1
fi
set --
for f in nodes/*/qemu-server/*.conf nodes/*/lxc/*.conf; do [ -f "$f" ] && set -- "$@" "$f"; done
[ $# -gt 0 ] || exit 0
grep -H -E '^((ide|sata|scsi|virtio|efidisk|tpmstate|hostpci|usb|serial|parallel|unused|net|ipconfig|mp)[0-9]+:|rootfs:|(memory|cpu|delete|lock|ivshmem|vmstate|name|hostname|template):|\[)' -- "$@"
[ $? -lt 2 ]
