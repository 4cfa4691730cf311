#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Usage: reset-node.sh BOOT_ID GUEST HOLD_FILE HOLD_TEXT
#
# Resets the node for a drill. Refuses if this is a later boot than the one that was confirmed, or if
# another guest has started since. The timer lets the command return before the node dies.
# shellcheck disable=SC2015 # refuse runs if any command of the chain fails
hold=$3
refuse() { rm -f "$hold"; echo "$1" >&2; exit 1; }
grep -qxF "$1" /proc/sys/kernel/random/boot_id || refuse "the node has rebooted"
for file in /var/run/qemu-server/*.pid; do
  [ "${file##*/}" = "$2.pid" ] || [ ! -s "$file" ] || [ ! -d "/proc/$(cat "$file")" ] ||
    refuse "another guest is running: $file"
done
for group in /sys/fs/cgroup/lxc/[0-9]*; do
  [ "${group##*/}" = "$2" ] || [ ! -d "$group" ] || refuse "another guest is running: $group"
done
mkdir -p "${hold%/*}" && printf %s "$4" >"$hold" && sync "$hold" "${hold%/*}" &&
  systemd-run --quiet --on-active=1 --timer-property=AccuracySec=10ms \
    sh -c 'echo b >/proc/sysrq-trigger || systemctl reboot --force --force' ||
  refuse "the reset was not scheduled"
