#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Functions that keep the writes which a failover has left on a volume. The caller appends one call.
#
# A snapshot would not do: the next replication destroys it. The copy is an independent dataset in a
# child of the storage, where Proxmox VE does not look. It is complete once it has its snapshot.
exists() { zfs list -H -o name "$1" >/dev/null 2>&1; }
copy_of() { echo "${1%/*}/binome-saved/$2-${1##*/}"; }

# An unreadable pool must not pass for a pool without that volume.
has_volume() {
  ! grep -qs SUSPENDED "$BINOME_ROOT"/proc/spl/kstat/zfs/*/state || { echo "a pool is suspended" >&2; exit 1; }
  volumes=$(zfs list -H -o name -d 1 "${1%/*}") || exit
  printf '%s\n' "$volumes" | grep -qxF "$1"
}

# list_snapshots VOLUME...: their replication snapshots, the newest first.
list_snapshots() {
  for volume; do
    has_volume "$volume" || continue
    snapshots=$(zfs list -H -t snapshot -o name -S createtxg -d 1 "$volume") || exit
    printf '%s\n' "$snapshots" | sed -n '/@__replicate_/s/^/snapshot /p'
  done
}

# measure SNAPSHOT...: prints "volume WRITTEN SPACE-FOR-A-COPY AVAILABLE SNAPSHOT" for each.
measure() {
  for snapshot; do
    volume=${snapshot%@*} time=${snapshot%__}
    written=$(zfs get -Hp -o value "written@${snapshot#*@}" "$volume") &&
      size=$(zfs get -Hp -o value referenced "$volume") &&
      available=$(zfs get -Hp -o value available "${volume%/*}") || exit
    ! exists "$(copy_of "$volume" "${time##*_}")@binome-saved" || size=0
    echo "volume $written $size $available $snapshot"
  done
}

# save VOLUME TIME. The lock waits for a copy that a lost console has left running.
save() {
  original=$1@binome-saved copy=$(copy_of "$1" "$2")
  exec 9>"$BINOME_ROOT/var/run/binome-saved-writes.lock" && flock 9 || exit
  if ! exists "$copy@binome-saved"; then
    exists "${copy%/*}" || zfs create -o canmount=off -o setuid=off -o devices=off "${copy%/*}" || exit
    ! exists "$original" || zfs destroy "$original" || exit
    zfs snapshot "$original" && zfs send "$original" | zfs recv -u -o readonly=on "$copy" || exit
  fi
  exists "$original" || return 0
  [ "$(zfs get -Hp -o value guid "$original")" = "$(zfs get -Hp -o value guid "$copy@binome-saved")" ] ||
    { echo "$copy is not a copy of $original" >&2; exit 1; }
  zfs destroy "$original"
}

# is_saved VOLUME TIME
is_saved() { exists "$(copy_of "$1" "$2")@binome-saved"; }

# discard COPY...
discard() {
  for copy; do
    case $copy in */binome-saved/[0-9]*-*) ;; *) echo "$copy is not a saved copy" >&2; exit 1 ;; esac
    ! has_volume "$copy" || zfs destroy -r "$copy" || exit
  done
}

# are_discarded COPY...
are_discarded() {
  for copy; do ! has_volume "$copy" || exit 1; done
}
