#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Prints "RESOURCE GENERATIONS" for each volume, and nothing for a resource that is down. DRBD 9 lists
# each volume once per peer; only the first is used.
set -f
n=$(drbdadm sh-resources) || exit
for r in $n; do
 set --
 for g in $(drbdadm get-gi "$r" 2>/dev/null); do
  case $g in *:*:*:*:*) set -- "$@" "$g";; esac
 done
 v=$# p=1
 [ $# -lt 2 ] || v=$(drbdadm sh-minor "$r" 2>/dev/null | wc -w)
 [ "$v" -lt 1 ] || [ $# -le "$v" ] || p=$(($# / v))
 while [ $# -ge "$p" ] && [ $# -gt 0 ]; do echo "$r $1"; shift "$p"; done
done
:
