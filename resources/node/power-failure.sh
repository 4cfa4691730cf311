#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# A node's part in `binomectl power-failure`, which needs neither the console nor the network once
# it has started. The console appends this file to the scripts whose functions it calls, and stores
# the result as /var/run/binome-poweroff/script.
#
#   start HALT OFF  shuts down after HALT seconds, and forces the power off after OFF seconds
#   prepare         removes known obstacles, and has `resume` run at the next boot
#   resume          lets the guests start again
#   cancel          ends the timer and undoes `prepare`
run=$BINOME_ROOT/var/run/binome-poweroff
boot_script=$BINOME_ROOT/var/lib/binome/power-return
units=$BINOME_ROOT/etc/systemd/system
unit=binome-power-return.service

has_systemd() { [ -d "$BINOME_ROOT/run/systemd/system" ]; }
has_pve() { [ -d "$BINOME_ROOT/etc/pve" ]; }
has_pve_ha() { [ -s "$BINOME_ROOT/etc/pve/ha/resources.cfg" ]; }
runs_pacemaker() { [ -d "$BINOME_ROOT/var/lib/pacemaker" ] && cibadmin --query >/dev/null 2>&1; }
timer_is_running() { grep -qs binome-poweroff "/proc/$(cat "$run/pid" 2>/dev/null || echo 0)/cmdline"; }

seconds_until() { echo $(($(cat "$run/$1") - $(now))); }
is_due() { [ "$(seconds_until "$1")" -le 0 ]; }

# set_time NAME SECONDS: a repeated command never postpones a running timer.
set_time() {
  if timer_is_running && [ "$(seconds_until "$1")" -le "$2" ]; then return; fi
  echo $(($(now) + $2)) >"$run/$1.$$" && mv "$run/$1.$$" "$run/$1"
}

# within SECONDS COMMAND...: stops waiting after that time, even for a process that cannot be killed.
within() {
  give_up=$(($(now) + $1))
  shift
  "$@" &
  while kill -0 $! 2>/dev/null; do
    [ "$(now)" -lt $give_up ] || return 1
    sleep 0.2
  done
  wait $!
}

start() {
  shutdown=$(command -v shutdown) || { echo "shutdown: not found" >&2; return 1; }
  set_time halt "$1" && set_time off "$2" || return
  if timer_is_running; then return; fi
  # systemd ends the processes of a login, and ordinary services, as soon as a shutdown begins.
  set -- /usr/bin/env "PATH=$PATH" "BINOME_ROOT=$BINOME_ROOT" sh "$run/script" timer "$shutdown"
  if ! has_systemd || ! timeout 3 systemd-run --quiet --property DefaultDependencies=no "$@"; then
    setsid "$@" </dev/null >"$run/log" 2>&1 &
  fi
  give_up=$(($(now) + 6))
  until timer_is_running; do
    [ "$(now)" -lt $give_up ] || { echo "the timer did not start" >&2; return 1; }
    sleep 0.1
  done
}

# Anything that can hang runs in the background, so that the times are kept.
timer() {
  echo $$ >"$run/pid"
  (umask 022 && echo $$ >"$run.pid") # for a read-only login
  { prepare; keep_backups_stopped; } &
  await halt
  halt_node "$1" &
  await off
  within 2 sync
  "$BINOME_ROOT/sbin/poweroff" -f -n
}

is_current_timer() { [ "$(cat "$run/pid" 2>/dev/null)" = $$ ]; }

await() {
  while is_current_timer || exit; ! is_due "$1"; do sleep 0.5; done
}

keep_backups_stopped() {
  while has_pve && sleep 2 && is_current_timer; do stop_backups; done
}

# The timer and the console both call this, and only the console can report a failure.
prepare() (
  flock 9
  outcome=0
  if has_pve; then
    ! has_pve_ha || install_boot_unit pve || outcome=1
    stop_backups || outcome=1
  elif runs_pacemaker; then
    fence_by_power_off $(($(seconds_until off) + 60)) || outcome=1
    install_boot_unit pacemaker || outcome=1
  fi
  exit $outcome
) 9>"$run/lock"

install_boot_unit() {
  has_systemd || return 0
  mkdir -p "${boot_script%/*}" "$units/multi-user.target.wants" && cp "$run/script" "$boot_script" || return
  cat >"$units/$unit" <<END || return
[Unit]
Description=Start the guests after a power failure
After=network-online.target pve-cluster.service corosync.service pacemaker.service

[Service]
ExecStart=/bin/sh /var/lib/binome/power-return resume $1
END
  ln -sf "../$unit" "$units/multi-user.target.wants/$unit" &&
    sync "$boot_script" "$units/$unit" "$units/multi-user.target.wants"
}

remove_boot_unit() { rm -f "$units/multi-user.target.wants/$unit" "$units/$unit" "$boot_script"; }

halt_node() {
  if has_pve; then
    within $(($(seconds_until off) / 4)) stop_backups
    within 5 remove_backup_locks
    within $(($(seconds_until off) * 5 / 6)) halt_pve_guests
  fi
  is_current_timer || return
  "$1" -h now || "$BINOME_ROOT/sbin/poweroff"
}

# The operating system would stop the HA guests and the others in turn.
halt_pve_guests() {
  shut_down_guests_outside_ha $(($(seconds_until off) * 2 / 3)) &
  if has_pve_ha; then
    halt_pve_ha
  elif ! has_systemd; then
    service rgmanager stop
  fi
  wait
}

# Stopped outside a shutdown, pve-ha-lrm freezes its services and closes its watchdog, whatever the
# shutdown policy is. No guest then moves, or is recovered from an older replica, and the last node
# does not reset when it loses quorum. The guests keep running, so they are shut down here.
halt_pve_ha() {
  freeze_pve_ha &
  within 5 await_lrm_stopping
  guest_time=$(($(seconds_until off) * 2 / 3))
  shut_down_ha_guests $((guest_time < 180 ? guest_time : 180))
  wait
}

await_lrm_stopping() {
  while grep -qs '"mode" *: *"active"' "$BINOME_ROOT/etc/pve/local/lrm_status"; do sleep 0.5; done
}

# The manager must outlive the pve-ha-lrm of both nodes. `resume` restores what is left.
freeze_pve_ha() {
  systemctl stop pve-ha-lrm
  within 30 await_frozen && within 30 restore_services
  systemctl stop pve-ha-crm
}

await_frozen() {
  while [ -n "$(services_in 'started|stopped|request_[a-z_]+|migrate|relocate')" ]; do sleep 1; done
}

resume_pve() {
  grep -qs '"quorate": *1' "$BINOME_ROOT/etc/pve/.members" || return
  backup_is_running || remove_backup_locks
  restore_services
}

resume_pacemaker() { end_overrides; }

# The peer or the quorum server may return much later.
resume() {
  # The cluster was running when the power failed, but it may not be enabled at boot.
  if [ "$1" = pacemaker ]; then start_corosync pacemaker; else start_corosync; fi
  until timer_is_running || "resume_$1"; do sleep 5; done
  timer_is_running || remove_boot_unit
}

cancel() {
  rm -f "$run/pid" "$run.pid"
  remove_boot_unit
  ! runs_pacemaker || end_overrides
}

case $1 in
  start | timer | prepare | resume | cancel) "$@" ;;
  *) echo "unknown command: $1" >&2; exit 2 ;;
esac
