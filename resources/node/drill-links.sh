#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Usage: drill-links.sh TIMER ADDRESS...
#
# Drops this node's UDP and SCTP packets to each ADDRESS, until the process TIMER ends or the node
# reboots. That blocks corosync's other links. Replication uses TCP and continues, so the copies
# cannot diverge.
# shellcheck disable=SC2016 # the inner shells expand their own scripts
timer=$1
shift
kill -0 "$timer" || exit 75
rules='status=0
for address; do
  case $address in *:*) family=-6 ;; *) family=-4 ;; esac
  for protocol in 17 132; do ip $family rule "$0" to "$address" ipproto $protocol blackhole || status=1; done
done
exit $status'
setsid sh -c 'rules=$1
shift
while sleep 2; kill -0 "$0"; do :; done
sh -c "$rules" del "$@"' "$timer" "$rules" "$@" </dev/null >/dev/null 2>&1 &
sh -c "$rules" add "$@" || { sh -c "$rules" del "$@" 2>/dev/null; exit 1; }
