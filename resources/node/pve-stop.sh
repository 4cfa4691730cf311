#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Functions that stop the guests of a Proxmox VE cluster, and let them start again. They need clock.sh.
pve=$BINOME_ROOT/etc/pve
stopped_list=$pve/binome-stopped-guests

# The file holds the task's UPID, whose third field is the process in hexadecimal.
backup_is_running() {
  backup=$(cut -s -d : -f 3 "$BINOME_ROOT/var/run/vzdump.pid" 2>/dev/null)
  [ -n "$backup" ] && [ -d "$BINOME_ROOT/proc/$((0x$backup))" ]
}

# A guest cannot be shut down during its backup. A queued job begins when the running one ends.
stop_backups() {
  for _ in 1 2 3 4 5; do
    backup_is_running || return 0
    vzdump -stop || return
    sleep 1
  done
  ! backup_is_running
}

# A guest with this lock can neither stop nor start.
remove_backup_locks() {
  grep -lx 'lock: backup' "$pve"/qemu-server/*.conf "$pve"/lxc/*.conf 2>/dev/null | while read -r file; do
    case $file in
      */lxc/*) pct unlock "$(basename "$file" .conf)" ;;
      *) qm unlock "$(basename "$file" .conf)" ;;
    esac
  done
}

# services_in PATTERN: the HA services whose state matches
services_in() {
  tr -d ' \n' 2>/dev/null <"$pve/ha/manager_status" |
    grep -oE "\"(vm|ct):[0-9]+\":\{[^}]*\"state\":\"($1)\"" | cut -d '"' -f 2
}

# request STATE SERVICE...
# `ha-manager set` takes one service and needs over a second to load, too long for a UPS deadline.
# One process therefore calls its API method for all services. Proxmox does not promise a stable
# Perl interface, so after any failure ha-manager itself runs, and reports the error. A refused
# service must not keep the others down.
request() {
  state=$1
  shift
  [ $# -gt 0 ] || return 0
  # shellcheck disable=SC2086
  refused=$(perl -MPVE::CLI::ha_manager -e '
    PVE::CLI::ha_manager->setup_environment;
    my $state = shift;
    for my $sid (@ARGV) {
      PVE::Cluster::cfs_update();
      eval { PVE::API2::HA::Resources->update({sid => $sid, state => $state}); 1 } or print "$sid\n";
    }' "$state" "$@" 2>/dev/null) && set -- $refused
  status=0
  for service; do ha-manager set "$service" --state "$state" || status=$?; done
  return $status
}

stop_services() {
  printf '%s\n' "$@" >>"$stopped_list" && request stopped "$@"
}

# Without the services that have been removed from HA since the stop.
listed_services() {
  listed=$(sort -u "$stopped_list") || return
  for service in $listed; do
    grep -qxF "${service%%:*}: ${service#*:}" "$pve/ha/resources.cfg"
    case $? in 0) echo "$service" ;; 1) ;; *) return 1 ;; esac
  done
}

# A failed stop leaves a service in the state "error", which only a request for "disabled" ends.
# A stop that is still in progress may yet fail.
# shellcheck disable=SC2046,SC2086
restore_services() {
  [ -e "$stopped_list" ] || return 0
  waiting=$(listed_services) || return
  disabled=
  result=0
  settle_by=$(($(now) + 180))
  while :; do
    unsettled=$(services_in 'error|request_stop' | grep -xF "$waiting")
    request started $(echo "$waiting" | grep -vxF "$unsettled") || result=$?
    waiting=$unsettled
    [ -n "$waiting" ] || break
    failed=$(services_in error | grep -xF "$waiting")
    [ "$failed" = "$disabled" ] || request disabled $failed || return
    disabled=$failed
    [ "$(now)" -lt $settle_by ] || { echo "the HA manager has not stopped" $waiting >&2; return 1; }
    sleep 1
  done
  [ $result = 0 ] || return $result
  rm -f "$stopped_list"
}
