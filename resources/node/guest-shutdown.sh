#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Functions that shut down the guests of a Proxmox VE node, all at the same time. With `stopall`, one
# guest that ignores the request would delay those after it in the shutdown order.

# shut_down_guest SECONDS ID: powers it off after that time, or after its own timeout if shorter.
shut_down_guest() (
  folder=$BINOME_ROOT/etc/pve
  tool=qm file=$folder/qemu-server/$2.conf
  [ ! -e "$folder/lxc/$2.conf" ] || tool=pct file=$folder/lxc/$2.conf
  [ ! -e "$folder/openvz/$2.conf" ] || tool=pvectl file=$folder/openvz/$2.conf
  own=$(sed -n '/^\[/q; s/^startup:.*down=\([0-9][0-9]*\).*/\1/p' "$file")
  limit=${own:-180}
  [ "$limit" -le "$1" ] || limit=$1
  "$tool" shutdown "$2" --timeout "$limit" --forceStop 1 && exit
  # An earlier shutdown may still hold the guest's lock.
  case $tool in
    qm) qm wait "$2" --timeout "$limit" ;;
    pct) lxc-stop --name "$2" --timeout "$limit" ;;
  esac
)

# shut_down_guests SECONDS ID...
shut_down_guests() (
  seconds=$1
  shift
  for id; do shut_down_guest "$seconds" "$id" & done
  wait
)

# The IDs of this node's running VMs, and of all its containers.
local_guests() {
  for file in "$BINOME_ROOT"/var/run/qemu-server/*.pid "$BINOME_ROOT"/etc/pve/lxc/*.conf "$BINOME_ROOT"/etc/pve/openvz/*.conf; do
    name=${file##*/}
    [ ! -e "$file" ] || echo "${name%.*}"
  done
}

is_under_ha() {
  if [ -e "$BINOME_ROOT/etc/pve/corosync.conf" ] || [ -d "$BINOME_ROOT/etc/pve/ha" ]; then
    grep -qsE "^(vm|ct): *$1 *\$" "$BINOME_ROOT/etc/pve/ha/resources.cfg"
  else
    grep -qsE "vmid=[\"']$1[\"']" "$BINOME_ROOT/etc/pve/cluster.conf"
  fi
}

# shut_down_guests_outside_ha SECONDS
shut_down_guests_outside_ha() {
  for id in $(local_guests); do is_under_ha "$id" || set -- "$@" "$id"; done
  shut_down_guests "$@"
}

# shut_down_ha_guests SECONDS: those of this node, whatever their locks. It powers them off after
# that time. `qm shutdown` and `pct shutdown` would only pass the request to the HA manager.
shut_down_ha_guests() (
  for id in $(local_guests); do
    is_under_ha "$id" || continue
    if [ -e "$BINOME_ROOT/etc/pve/lxc/$id.conf" ]; then
      lxc-stop --name "$id" --timeout "$1" &
    else
      perl -MPVE::CLI::qm -e '
        PVE::CLI::qm->setup_environment;
        PVE::Cluster::cfs_update();
        my ($id, $timeout, $skiplock, $nocheck, $shutdown, $force) = (@ARGV, 1, 0, 1, 1);
        PVE::QemuServer::vm_stop(PVE::Storage::config(), $id, $skiplock, $nocheck, $timeout, $shutdown, $force);
      ' "$id" "$1" || { echo system_powerdown | qm monitor "$id" && qm wait "$id" --timeout "$1"; } &
    fi
  done
  wait
)
