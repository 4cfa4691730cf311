#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Prints "DISK passed", "DISK failing", "DISK unresponsive" or "DISK unknown" for each physical disk,
# by its SMART status. A sleeping disk is not woken. $d is /sys/block.
#
# No signal ends a smartctl that waits for a hanging disk. So the disks are queried in parallel, and
# the time limit is on a shell that holds the only pipe to its smartctl.
#
# shellcheck disable=SC2016 # the inner shell expands its own script
# Inputs: d
command -v smartctl >/dev/null || exit 0
# Bit 3 of the exit status is set for ATA, SCSI and NVMe disks alike; their wording differs.
check='report=$(smartctl -H -n standby "/dev/$1" 2>&1 </dev/null)
case $(($? & 8)):$report in
8:*) echo "$1 failing" ;;
*"test result: PASSED"* | *"Health Status: OK"*) echo "$1 passed" ;;
*) echo "$1 unknown" ;;
esac'
for disk in "$d"/sd* "$d"/nvme*; do
 [ -e "$disk/device" ] || continue
 name=${disk##*/}
 {
  timeout 20 sh -c "$check" sh "$name"
  case $? in 0) ;; 124) echo "$name unresponsive" ;; *) echo "$name unknown" ;; esac
 } &
done | sort
