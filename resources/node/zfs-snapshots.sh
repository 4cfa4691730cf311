#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Defines zfsSnapshots, which prints the names of the snapshots. It leaves out a suspended pool, on
# which zfs can block forever.
zfsSnapshots() {
 set -- "$BINOME_ROOT"/proc/spl/kstat/zfs/*/state
 grep -qs SUSPENDED "$@" || { zfs list -H -t snapshot -o name; return; }
 for health; do
  pool=${health%/state}
  grep -q SUSPENDED "$health" || zfs list -H -t snapshot -o name -r "${pool##*/}" || return
 done
}
