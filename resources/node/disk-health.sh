#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Prints "DISK STATE SERIAL BYTES" for each physical disk, by its SMART status. STATE is passed, failing,
# unresponsive, asleep, no-tool or unknown. A sleeping disk is not woken. $d is /sys/block.
#
# No signal ends a smartctl that waits for a hanging disk. So the disks are queried in parallel, and
# the time limit is on a shell that holds the only pipe to its smartctl.
#
# shellcheck disable=SC2016 # the inner shell expands its own script
# Inputs: d
disks=
for disk in "$d"/sd* "$d"/nvme*; do
  [ ! -e "$disk/device" ] || disks="$disks ${disk##*/}"
done
[ -n "$disks" ] || exit 0
if ! command -v smartctl >/dev/null; then
  for name in $disks; do echo "$name no-tool"; done
  exit 0
fi
# A disk behind a controller is named DEVICE:TYPE. Unlike --scan-open, --scan opens no disk.
hidden=$(timeout 5 smartctl --scan 2>/dev/null </dev/null |
  sed -n 's|^/dev/\([a-z0-9/]*\) -d \([a-z0-9+]*,[0-9,]*\) .*|\1:\2|p')
export hidden
# Bit 3 of the exit status is set for ATA, SCSI and NVMe disks alike; their wording differs.
check='case $1 in *:*) type="-d ${1#*:}" ;; *) type= ;; esac
report=$(smartctl -i -H -n standby $type "/dev/${1%%:*}" 2>&1 </dev/null)
case $(($? & 8)):$report in
8:*) state=failing ;;
*"test result: PASSED"* | *"Health Status: OK"*) state=passed ;;
*"Device is in "*" mode"*) state=asleep ;;
*"-d megaraid,N"*) [ -z "$hidden" ] || exit 0; state=unknown ;;
*) state=unknown ;;
esac
serial=$(printf "%s\n" "$report" | sed -n "s/^Serial [Nn]umber: *//p" | tr -cd A-Za-z0-9_-)
size=$(printf "%s\n" "$report" | sed -En "/^(User|Namespace 1 Size\/)[ ]?Capacity:/ { s/[^:]*:([^[]*).*/\1/p; q; }" | tr -cd 0-9)
echo "$1 $state $serial${serial:+${size:+ $size}}"'
for name in $disks $hidden; do
  {
    timeout 20 sh -c "$check" sh "$name"
    case $? in 0) ;; 124) echo "$name unresponsive" ;; *) echo "$name unknown" ;; esac
  } &
done | sort
