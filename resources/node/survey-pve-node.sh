#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Part of the setup survey: the services and watchdog of a Proxmox VE node.
#
# Inputs: self
fact pve-version "$(dpkg-query -W -f '${Version}' pve-manager)"
fact own-address "$(timeout 5 getent ahosts "$self" | sed -n '1s/ .*//p')"
holds pmxcfs test -e /etc/pve/.members
! grep -q '"quorate": 1' /etc/pve/.members ||
  fact pmxcfs-online "$(grep -c '"online": 1' /etc/pve/.members)"
for unit in watchdog-mux pve-ha-crm pve-ha-lrm pvescheduler binome-setup; do
  ! systemctl --quiet is-active $unit || fact active $unit
done
holds ha-maintenance grep -F "\"$self\":\"maintenance\"" /etc/pve/ha/manager_status
fact watchdog "$(cat /sys/class/watchdog/watchdog0/identity)"
holds watchdog-noboot grep -rE '^ *options +softdog .*soft_noboot=[^0]' /etc/modprobe.d
[ -z "$ownReplication" ] ||
  holds replication-saved grep -E "^\s*address\s+$ownReplication(/|\s|\$)" /etc/network/interfaces
fact free-memory "$(sed -n 's/^MemAvailable: *\([0-9]*\).*/\1/p' /proc/meminfo)"
