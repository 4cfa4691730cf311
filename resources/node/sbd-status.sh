#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Prints whether sbd runs, its timeouts, and the header and the slots of each device. The settings
# are read as text, never run.
# Inputs: root
setting() {
  cat "$root/etc/default/sbd" "$root/etc/sysconfig/sbd" 2>/dev/null |
    sed -n "s/^[[:blank:]]*$1=\([^#]*\).*/\1/p" | tail -n 1 | tr -d "\"'"
}
pidof sbd >/dev/null
case $? in 0) ;; 1) exit 0 ;; *) exit 1 ;; esac
echo running
setting SBD_WATCHDOG_TIMEOUT | sed -n 's/^\([0-9][0-9]*\).*/watchdog \1/p'
awk '/[{]/ { depth++ } /[}]/ { depth-- } depth == 2 && $1 == "sync_timeout:" { print "qdevice " int($2 / 1000) }' \
  "$root/etc/corosync/corosync.conf" 2>/dev/null
set -f
for device in $(setting SBD_DEVICE | tr ';' ' '); do
  echo "device $device"
  if [ -e "$device" ] && [ ! -w "$device" ]; then
    echo denied
    continue
  fi
  timeout 4 sbd -d "$device" dump 2>/dev/null | sed -n 's/^Timeout (\([a-z]*\)) *: */header-\1 /p'
  timeout 4 sbd -d "$device" list 2>/dev/null | awk '$1 ~ /^[0-9]+$/ { print "slot " $2 }'
done
:
