#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Part of the setup survey: what a Proxmox VE node has, and its replacement would need.
#
# Inputs: suspended
# shellcheck disable=SC2154
for file in /etc/apt/apt.conf.d/99binome-cluster /etc/corosync/qdevice/net/nssdb/* /var/lib/binome-monitor/.ssh/*_keys; do
  [ ! -f "$file" ] || [ ! -s "$file" ] || fact shared-file "$(checksum <"$file") $(stat -L -c %a "$file") $file"
done
# The bridges of the SDN are in another file, which Proxmox VE generates after the join.
awk '$1 == "iface" && !seen[$2]++ { print $2 }' /etc/network/interfaces | while read -r name; do
  [ ! -e "/sys/class/net/$name/mtu" ] || fact link-mtu "$name $(cat "/sys/class/net/$name/mtu")"
done
if [ -z "$suspended" ]; then
  required zpool list -H -o name,guid | tr '\t' ' ' | sed 's/^/zpool-guid /'
  required zfs list -Hp -d 0 -o name,used | tr '\t' ' ' | sed 's/^/zpool-used /'
  required zfs list -H -t filesystem -o name,encryption,mountpoint | tr '\t' ' ' | sed 's/^/dataset-properties /'
  [ -e /etc/corosync/corosync.conf ] ||
    required zpool import -d /dev/disk/by-id | awk '$1 == "pool:" { name = $2 } $1 == "id:" { print "zpool-importable", name, $2 }'
fi
