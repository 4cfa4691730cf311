#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Functions that keep the writes which a failover has left on a volume. The caller appends one call.
#
# A snapshot would not do: the next replication destroys it. The copy is an independent dataset in a
# child of the storage, where Proxmox VE does not look. It is complete once it has its snapshot.
#
# The snapshot stays on the volume. Its GUID identifies the copy, and "written" proves that the
# volume has not changed since. It is named like those of the replication, because Proxmox VE
# removes no other snapshot when the user rolls the guest back.
mark=__replicate_binome-saved__
holding=$BINOME_ROOT/var/run/binome-held-guests
exists() { zfs list -H -o name "$1" >/dev/null 2>&1; }
value() { zfs get -Hp -o value "$1" "$2"; }
has_guid() { [ -n "$2" ] && [ "$(value guid "$1" 2>/dev/null)" = "$2" ]; }
is_marked() { [ "$(value "written@$mark" "$1" 2>/dev/null)" = 0 ]; }
copy_of() { echo "${1%/*}/binome-saved/$2-${1##*/}"; }

# An unreadable pool must not pass for a pool without that volume.
has_volume() {
  ! grep -qs SUSPENDED "$BINOME_ROOT"/proc/spl/kstat/zfs/*/state || { echo "a pool is suspended" >&2; exit 1; }
  volumes=$(zfs list -H -o name -d 1 "${1%/*}") || exit
  printf '%s\n' "$volumes" | grep -qxF "$1"
}

# Prints nothing without an SSH connection.
connection_process() {
  process=$$
  while [ "${process:-1}" -gt 1 ]; do
    ! grep -qs '^sshd' "/proc/$process/comm" || { echo "$process"; return; }
    process=$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$process/status")
  done
}

# hold_guests GUEST...: takes the lock that every migration needs, because a migration replicates
# even while the job is paused. A lost console must not leave it behind, so it also ends with the
# connection, and with the pause.
hold_guests() {
  locks=$BINOME_ROOT/var/lock/pve-manager connection=$(connection_process)
  mkdir -p "$locks" && umask 077 && touch "$holding" || exit
  for guest; do
    exec 8>>"$locks/pve-migrate-$guest" || exit
    flock -n 8
    # shellcheck disable=SC2016 # expanded by that shell
    setsid sh -c 'flock 8; while [ -e "$1" ] && [ -d "/proc/$2" ] &&
      sed -n "/^local: $3-/,/^\$/p" "$4" | grep -q "^[[:space:]]*disable"; do sleep 2; done' \
      binome-hold "$holding" "$connection" "$guest" "$BINOME_ROOT/etc/pve/replication.cfg" </dev/null >/dev/null 2>&1 &
  done
}
release_guests() { rm -f "$holding"; }

# list_snapshots VOLUME...: those that exist, and their replication snapshots, the newest first.
list_snapshots() {
  for volume; do
    has_volume "$volume" || continue
    echo "volume $volume"
    snapshots=$(zfs list -Hp -t snapshot -o name,guid -S createtxg -d 1 "$volume") || exit
    printf '%s\n' "$snapshots" | sed -n '/@__replicate_[0-9]/s/^/snapshot /p'
  done
}

# measure VOLUME[@BASE]...: prints "volume WRITTEN SPACE-FOR-A-COPY AVAILABLE VOLUME" for each.
# Without a base, WRITTEN is "-".
measure() {
  for base; do
    volume=${base%@*} written=-
    [ "$volume" = "$base" ] || written=$(value "written@${base#*@}" "$volume") || exit
    size=$(value referenced "$volume") && available=$(value available "${volume%/*}") || exit
    if is_marked "$volume" &&
      is_saved "$volume" "$(value creation "$volume@$mark")" "$(value guid "$volume@$mark")"; then
      size=0
    fi
    echo "volume $written $size $available $volume"
  done
}

# mark VOLUME...: snapshots the current state of each, and prints "marked VOLUME TIME GUID".
mark() {
  for volume; do
    original=$volume@$mark
    if ! is_marked "$volume"; then
      ! exists "$original" || zfs destroy "$original" || exit
      zfs snapshot "$original" || exit
    fi
    time=$(value creation "$original") && guid=$(value guid "$original") || exit
    echo "marked $volume $time $guid"
  done
}

# save VOLUME TIME GUID. The lock waits for a copy that a lost console has left running.
save() {
  lock=$BINOME_ROOT/var/run/binome-saved-writes.lock
  (umask 077 && touch "$lock") && exec 9>"$lock" && flock 9 || exit
  ! is_saved "$@" || return 0
  has_guid "$1@$mark" "$3" || { echo "$1 was overwritten before its copy" >&2; exit 1; }
  copy=$(copy_of "$1" "$2")
  exists "${copy%/*}" || zfs create -o canmount=off -o setuid=off -o devices=off "${copy%/*}" || exit
  zfs send "$1@$mark" | zfs recv -u -o readonly=on "$copy@binome-saved"
}

# is_saved VOLUME TIME GUID
is_saved() { has_guid "$(copy_of "$1" "$2")@binome-saved" "$3"; }

# discard COPY...: also destroys the clone that was advised for reading each, and their snapshot on the volume, if no
# replication has. ZFS refuses while that clone is in use, or if there is another.
discard() {
  for copy; do
    case $copy in */binome-saved/[0-9]*-*) ;; *) echo "$copy is not a saved copy" >&2; exit 1 ;; esac
    has_volume "$copy" || continue
    [ "$(value origin "$copy-read" 2>/dev/null)" != "$copy@binome-saved" ] || zfs destroy "$copy-read" || exit
    name=${copy##*/}
    volume=${copy%/*/*}/${name#*-}
    ! has_guid "$volume@$mark" "$(value guid "$copy@binome-saved" 2>/dev/null)" || zfs destroy "$volume@$mark" || exit
    zfs destroy -r "$copy" || exit
  done
}

# are_discarded COPY...
are_discarded() {
  for copy; do ! has_volume "$copy" || exit 1; done
}
