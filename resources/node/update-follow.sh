#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Prints the log of the upgrade until it ends, and exits with its status.
# An upgrade that an older release started has its log in /var/log.
#
# Inputs: R state
printed=0 running=yes
[ -e "$log" ] || log=$R/var/log/binome-update.log
while [ -n "$running" ]; do
  upgrading && sleep 0.5 || running=
  lines=$(wc -l <"$log") || exit 75
  [ "$lines" -le "$printed" ] || sed -n "$((printed + 1)),${lines}p" "$log" || exit
  printed=$lines
done
read -r status <"$state/status" || status=75
exit "$status"
