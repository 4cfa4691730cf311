#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Part of the setup survey: the ZFS pools, datasets and replicas of a Proxmox VE node. Sets $suspended.
# On a suspended pool, zpool and zfs can block in a way that no signal ends.
suspended=$(grep -ls SUSPENDED "$BINOME_ROOT"/proc/spl/kstat/zfs/*/state)
if [ -n "$suspended" ]; then
  grep -H . "$BINOME_ROOT"/proc/spl/kstat/zfs/*/state | sed 's,.*/\(.*\)/state:,zpool \1 ,'
elif timeout 45 zpool list >/dev/null; then
  fact zfs yes
  succeeding zpool list -H -o name,health | tr '\t' ' ' | sed 's/^/zpool /'
  succeeding zfs list -H -t filesystem -o name | sed 's/^/dataset /'
  succeeding zfs list -H -t snapshot -o name | sed -n '/@__replicate_[0-9]/s/^/replica /p'
fi
