#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# drbd-below.sh DEVICE TYPE: prints the DRBD devices below a file system, through LVM, RAID,
# encryption, loop devices and ZFS. The lsblk of Debian 7 has no --inverse.
walk() {
    set -- "$BINOME_ROOT/sys/class/block/$(basename "$(readlink -m "$1")")"
    case ${1##*/} in drbd[0-9]*) echo "${1##*/}" ;; esac
    [ ! -e "$1/partition" ] || walk "$1/.."
    if [ -e "$1/loop/backing_file" ]; then
        walk "$(df -P "$(cat "$1/loop/backing_file")" | awk 'NR == 2 { print $1 }')"
    fi
    for lower in "$1"/slaves/*; do
        [ ! -e "$lower" ] || walk "$lower"
    done
}

walk "$1"
[ "$2" = zfs ] || exit 0
# zpool can block forever on a suspended pool.
! grep -Hs SUSPENDED "$BINOME_ROOT/proc/spl/kstat/zfs/${1%%/*}/state" >&2 || exit 1
members=$(zpool list -vHP "${1%%/*}") || exit
printf '%s\n' "$members" | while read -r disk _; do
    case $disk in /*) walk "$disk" ;; esac
done
