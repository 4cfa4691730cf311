#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Prints "DISK STATE SERIAL BYTES" for each physical disk, by its SMART status. STATE is passed, failing,
# unresponsive, asleep, no-tool or unknown. A disk behind a controller is named DEVICE:TYPE, as smartctl
# addresses it. Prints "DISK array" for each volume of a hardware RAID controller. A sleeping disk is not
# woken. $d is /sys/block, and $h /sys/class/scsi_host.
#
# No signal ends a smartctl that waits for a hanging disk. So the disks are queried in parallel, and
# the time limit is on a shell that holds the only pipe to its smartctl.
#
# shellcheck disable=SC2016 # the inner shell expands its own script
# Inputs: d h

# Sets $host and $driver for the block device $1, and $family if sysfs shows that it is a volume: to the
# type with which smartctl reaches its disks, or to "other". The same controllers also pass disks through.
identify() {
  address='' driver='' vendor='' model='' level=N/A family=''
  {
    ! cd -P "$1/device" || address=${PWD##*/}
    host=${address%%:*} channel=${address#*:}
    read -r driver <"$h/host$host/proc_name"
    read -r vendor <"$1/device/vendor"
    read -r model <"$1/device/model"
    read -r level <"$1/device/raid_level"
  } 2>/dev/null
  case ${1##*/} in cciss*) host=${1%d*} host=${host##*!} family=cciss; return ;; esac
  case $driver:${channel%%:*}:$level in
  hpsa:*:N/A | smartpqi:*:N/A) ;;
  hpsa:* | smartpqi:*) family=cciss ;;
  megaraid_sas:[23]:* | megaraid:*) family=megaraid ;;
  3w-*) family=3ware ;;
  aacraid:0:* | mptsas:1:* | mpt[23]sas:1:*) family=other ;;
  arcmsr:* | hptiop:* | hptnvme:* | rr[0-9]* | ips:*) [ "$vendor" = ATA ] || family=other ;;
  esac
  [ -z "$family" ] || return 0
  case $vendor:$model in
  *:PERC* | MegaRAID:* | LSI:MR* | AVAGO:MR* | BROADCOM:MR* | *:ServeRAID*) family=megaraid ;;
  *:'LOGICAL VOLUME'*) family=cciss ;;
  *BOSS[-\ ]* | *NS204i* | *'Raid VD'* | *:RAID[\ 0-9]* | *:'Logical Volume'*) family=other ;;
  esac
}

# Bit 3 of the exit status is set for ATA, SCSI and NVMe disks alike; their wording differs.
check='case $1 in *:*) type="-d ${1#*:}" ;; *) type= ;; esac
report=$(smartctl -i -H -n standby $type "/dev/${1%%:*}" 2>&1 </dev/null)
case $(($? & 8)):$report in
*"Device type: "*enclosure* | *"Device type: "*"storage array"*) state=unknown report= ;;
8:*) state=failing ;;
*"test result: PASSED"* | *"Health Status: OK"*) state=passed ;;
*"Device is in "*" mode"*) state=asleep ;;
*"-d megaraid,N"*) state=megaraid ;;
*"-d cciss,N"*) state=cciss ;;
*"-d 3ware,N"*) state=3ware ;;
*) state=unknown ;;
esac
serial=$(printf "%s\n" "$report" | sed -n "s/^Serial [Nn]umber: *//p" | tr -cd A-Za-z0-9_-)
size=$(printf "%s\n" "$report" | sed -En "/^(User|Namespace 1 Size\/)[ ]?Capacity:/ { s/[^:]*:([^[]*).*/\1/p; q; }" | tr -cd 0-9)
echo "$1 $state $serial${serial:+${size:+ $size}}"'

query() {
  timeout 20 sh -c "$check" sh "$1"
  case $? in 0) ;; 124) echo "$1 unresponsive" ;; *) echo "$1 unknown" ;; esac
}

# walk DEVICE TYPE GAP: --scan does not list these disks. Tries each number until GAP in a row have none.
# After a hang there is no time left, and the controller itself may be the cause.
walk() {
  number=0 gap=0
  while [ $gap -lt "$3" ] && [ $number -lt 128 ]; do
    line=$(query "$1:$2,$number")
    case ${line#* } in
    unresponsive) echo "$line"; return ;;
    passed* | failing* | asleep* | 'unknown '?*) echo "$line"; gap=0 ;;
    *) gap=$((gap + 1)) ;;
    esac
    number=$((number + 1))
  done
}

# A Smart Array numbers its devices in sequence. The others number their ports, of which many are empty.
walk_controller() {
  case $family:$driver in
  cciss:*) walk "$name" cciss 4 ;;
  3ware:3w-9xxx) walk twa0 3ware 16 ;;
  3ware:3w-sas) walk twl0 3ware 16 ;;
  3ware:*) walk "$name" 3ware 16 ;;
  megaraid:*) case $hidden in *:megaraid,*) ;; *) walk "$name" megaraid 33 ;; esac ;;
  esac
}

disks=
for disk in "$d"/sd* "$d"/nvme* "$d"/cciss*; do
  name=${disk##*/}
  case $name in *!*) name=${name%!*}/${name#*!} ;; esac
  [ ! -e "$disk/device" ] || disks="$disks $name"
done
[ -n "$disks" ] || exit 0
if command -v smartctl >/dev/null; then
  # Unlike --scan-open, --scan opens no disk.
  hidden=$(timeout 5 smartctl --scan 2>/dev/null </dev/null |
    sed -n 's|^/dev/\([a-z0-9/]*\) -d \([a-z0-9+]*,[0-9,]*\) .*|\1:\2|p')
  results=$(for name in $disks $hidden; do query "$name" & done)
else
  results=$(for name in $disks; do echo "$name no-tool"; done)
fi

walked=
printf '%s\n' "$results" | sort | while read -r name state details; do
  family=
  case $name in
  *:*) case $state in megaraid | cciss | 3ware) state=unknown ;; esac ;;
  */*) identify "$d/${name%/*}!${name#*/}" ;;
  *) identify "$d/$name" ;;
  esac
  case $state in megaraid | cciss | 3ware) family=$state ;; esac
  # A controller calls its volume healthy even if the array is degraded.
  case ${family:+array}:$state in
  :* | *:failing | *:unresponsive | *:no-tool) echo "$name $state $details" ;;
  esac
  [ -n "$family" ] || continue
  echo "$name array"
  case $state:$walked in no-tool:* | unresponsive:* | *" $family$host "*) continue ;; esac
  walked="$walked $family$host "
  walk_controller </dev/null &
done | sort
