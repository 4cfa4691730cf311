#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Prints the health and usage of each pool. $k is ZFS's folder of kernel statistics.
#
# Since ZFS 0.8 the kernel reports the health of a pool without taking a lock. The zfs and zpool
# commands can block forever on a suspended pool, so they are not run then.
#
# Inputs: k
found=; suspended=
for f in "$k"/*/state; do
 { read -r health <"$f"; } 2>/dev/null || continue
 pool=${f%/state}; found=1
 printf '%s\t%s\n' "${pool##*/}" "$health"
 [ "$health" != SUSPENDED ] || suspended=1
done
[ -z "$suspended" ] || exit 0
[ -n "$found" ] || zpool list -H -o name,health || exit
exec zfs list -Hp -d 0 -o name,used,avail
